//! Tests the way from a printed label to a phone: `zbarimg` reads the label, Python's plain web server hosts the
//! published folder on loopback, and Chromium opens the address at the size of a phone.

use std::error::Error;
use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use app::{App, Options};
use base::convert::decode_base64;
use ledger::{Party, Subject};
use node::{Clock, SystemClock};
use serde_json::{Value, json};

use crate::browser::Chromium;
use test_support::{ProcessGroup, TempFolder};

pub type TestResult<T = ()> = Result<T, Box<dyn Error>>;

pub const GTIN: &str = "06901234567892";
/// Would end the data, run a script and break an attribute, if it were not text.
const HOSTILE: &str = r#"Lamp </script><img src=x onerror="document.title='owned'"> $& <!--"#;
/// One pixel.
const PICTURE: &str =
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==";

/// A firm alone, with a web host for its passports.
pub struct Factory {
    app: App,
    pub party: Party,
    pub base_url: String,
    _host: ProcessGroup,
    pub folder: TempFolder,
}

impl Factory {
    pub fn new() -> TestResult<Self> {
        let folder = TempFolder::new("passport");
        fs::create_dir_all(folder.path().join("site"))?;
        let mut command = Command::new("python3");
        command.args(["-u", "-m", "http.server", "--bind", "127.0.0.1", "0"]);
        command.current_dir(folder.path().join("site"));
        let mut host = ProcessGroup::start(command.stdout(Stdio::piped()).stderr(Stdio::null()))?;
        let mut line = String::new();
        BufReader::new(host.take_stdout()?).read_line(&mut line)?;
        let port = line.split(' ').nth(5).ok_or("the web server names no port")?;
        let data = Some(folder.path().join("data"));
        let app = App::open(Options { data }).unwrap();
        let profile = json!({ "name": { "en": "Minghui Lighting" }, "country": "CN", "identifiers": [],
            "roles": ["exporter"], "visibility": "listed" });
        let session = app.call(json!({ "call": "set-up", "profile": profile, "passphrase": "correct horse" }));
        Ok(Self {
            party: serde_json::from_value(session.unwrap()["party"].clone())?,
            app,
            base_url: format!("http://127.0.0.1:{port}"),
            _host: host,
            folder,
        })
    }

    #[track_caller]
    pub fn call(&self, request: Value) -> Value {
        let reply = self.app.call(request.clone());
        reply.unwrap_or_else(|error| panic!("{request}: {error}"))
    }

    fn subject(&self, kind: &str, number: &str) -> Subject {
        Subject::owned(kind, &self.party, number).unwrap()
    }

    pub fn sign(&self, kind: &str, body: Value) {
        let payload = json!({ "kind": format!("supply-chain.{kind}.1"), "body": body });
        let review = self.call(json!({ "call": "review", "payloads": [payload] }));
        self.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }

    /// A product and a lot of it, made in Ningbo from `input` if there is one.
    pub fn make(&self, mut product: Value, number: &str, input: Option<&Subject>) -> Subject {
        let subject = self.subject("product", product["number"].as_str().unwrap());
        product["unit"] = json!("H87");
        self.sign("product-defined", product);
        let quantity = json!({ "value": 2000, "scale": 0, "unit": "H87" });
        let mut output = json!({ "number": number, "product": subject, "quantity": quantity });
        match input {
            Some(lot) => {
                let inputs = json!([{ "lot": lot, "quantity": quantity }]);
                self.sign(
                    "processed",
                    here_and_now(json!({ "inputs": inputs, "outputs": [output] })),
                );
            }
            None => {
                output["origin"] = json!("CN");
                self.sign("lot-made", here_and_now(output));
            }
        }
        self.subject("lot", number)
    }

    pub fn publish(&self, subject: Option<&Subject>) {
        let out = self.folder.path().join("site");
        self.call(
            json!({ "call": "passport-publish", "subject": subject, "outdated": true,
            "base_url": self.base_url, "out": out }),
        );
    }

    pub fn save(&self, file: &Value, name: &str) -> TestResult<PathBuf> {
        let path = self.folder.path().join(name);
        fs::write(&path, decode_base64(file["content"].as_str().unwrap(), "").unwrap())?;
        Ok(path)
    }

    /// Prints the first label of a lot and returns what an independent decoder reads from it.
    fn scan_label(&self, lot: &Subject) -> TestResult<String> {
        let request = json!({ "subject": lot, "base_url": self.base_url, "count": 1 });
        let labels = self.call(json!({ "call": "labels", "request": request }));
        decode_label(&labels["file"], self.folder.path())
    }
}

/// Reads the code on the first page of a generated PDF, using `folder` for the picture.
pub fn decode_label(file: &Value, folder: &Path) -> TestResult<String> {
    let pdf = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
    fs::write(folder.join("labels.pdf"), pdf)?;
    let script = "pdftoppm -r 200 -gray -singlefile labels.pdf page && zbarimg --nodbus -q --raw page.pgm";
    let mut decoder = Command::new("sh");
    let output = decoder.args(["-c", script]).current_dir(folder).output()?;
    assert!(output.status.success(), "{output:?}");
    Ok(String::from_utf8(output.stdout)?.trim().to_owned())
}

pub fn here_and_now(mut body: Value) -> Value {
    body["place"] = json!({ "name": "Ningbo", "country": "CN", "locode": "CNNBO" });
    body["at"] = json!({ "time": SystemClock.now(), "zone": "+08:00" });
    body
}

/// Opens an address and returns `verdict/why`.
pub async fn answer(phone: &Chromium, address: &str) -> TestResult<String> {
    phone.visit(address).await?;
    let root = phone.find("#passport[data-verdict]").await?;
    let verdict = root.attr("data-verdict").await?;
    let why = root.attr("data-why").await?;
    Ok(format!("{}/{}", verdict.unwrap_or_default(), why.unwrap_or_default()))
}

pub fn file_url(path: &Path) -> String {
    format!("file://{}", path.display())
}

#[tokio::test]
async fn printed_label_opens_its_passport_on_a_phone() -> TestResult {
    let factory = Factory::new()?;
    let driver = factory.make(json!({ "number": "D", "name": { "en": "LED driver" } }), "D-7", None);
    let lamp = json!({ "number": "L", "name": { "en": HOSTILE }, "gtin": GTIN });
    let lot = factory.make(lamp, "A1", Some(&driver));
    let plain = factory.make(
        json!({ "number": "P", "name": { "zh": "台灯" } }),
        "2026/11-批次7",
        None,
    );
    let list: Vec<String> = (0..600).map(|number| format!("R{}X", number * 7)).collect();
    for (lot, source) in [
        (&lot, json!({ "range": { "first": "SN0001", "count": 500 } })),
        (&plain, json!({ "text": list.join("\n") })),
    ] {
        factory.call(json!({ "call": "serials-issue", "subject": lot, "source": source }));
    }
    let product = factory.subject("product", "L");
    factory.sign(
        "serial-made",
        here_and_now(json!({ "serial": "ITEM1", "gtin": GTIN, "product": product, "lot": lot })),
    );
    let content = json!({ "about": { "en": [HOSTILE] }, "maker": { "online": "javascript:alert(1)" } });
    factory.call(json!({ "call": "passport-save", "product": product, "content": content, "picture": PICTURE }));
    let warnings = json!({ "copied": ["SN0002"], "destroyed": ["SN0003"] });
    let published = json!({ "about": lot, "topic": "serial-warnings/0", "value": warnings, "travels": false });
    factory.sign("published", published);
    let label = factory.scan_label(&lot)?;
    let plain_label = factory.scan_label(&plain)?;
    factory.publish(Some(&lot));
    factory.publish(Some(&plain));

    let page = factory.folder.path().join(format!("site/01/{GTIN}/10/A1/index.html"));
    let phone = Chromium::open_mobile(&page, &factory.folder.path().join("profile")).await?;
    let lot_url = format!("{}/01/{GTIN}/10/A1", factory.base_url);
    assert_eq!(label, format!("{lot_url}/21/SN0001"));
    assert_eq!(answer(&phone, &label).await?, "genuine/unit");
    check_first_screen(&phone, fs::metadata(&page)?.len()).await?;
    for (address, expected) in [
        (lot_url.clone(), "genuine/lot"),
        (format!("{lot_url}/21/SN0002"), "copied/copied"),
        (format!("{lot_url}/21/SN0003"), "destroyed/destroyed"),
        (format!("{lot_url}/21/ITEM1"), "genuine/unit"),
        (format!("{lot_url}/?s=SN0501"), "unknown/no-serial"),
        (format!("{}/404.html", factory.base_url), "unknown/no-record"),
        (plain_label.replace("R0X", "R4193X"), "genuine/unit"),
        (plain_label.replace("R0X", "R1X"), "unknown/no-serial"),
        (plain_label, "genuine/unit"),
    ] {
        assert_eq!(answer(&phone, &address).await?, expected, "{address}");
    }
    check_mailed_file(&factory, &phone, &plain).await?;

    let text = json!({ "en": "Overheats" });
    factory.sign(
        "recalled",
        json!({ "about": [driver], "hazard": "serious", "reason": text, "instruction": text }),
    );
    factory.publish(None);
    // Another query than before, since the browser may keep a page.
    assert_eq!(
        answer(&phone, &format!("{lot_url}/21/SN0500")).await?,
        "recalled/recalled"
    );
    check_recalled_material(&phone).await?;
    phone.close().await
}

/// The material's own instruction is withheld, so the page gives one.
async fn check_recalled_material(phone: &Chromium) -> TestResult {
    assert!(phone.text(".recall").await?.contains("LED driver"));
    assert_eq!(
        phone.text(".recall .instruction").await?,
        "Stop using it, and do not sell it. Contact the seller or the maker."
    );
    Ok(())
}

async fn check_first_screen(phone: &Chromium, bytes: u64) -> TestResult {
    phone.find("#passport[data-confirmed=true]").await?;
    assert!(phone.text("#trust").await?.contains("127.0.0.1"));
    let script = "return performance.getEntriesByName('answered')[0].startTime";
    // `cargo xtask bench passport` reads this line.
    println!(
        "\n{}",
        json!({ "bytes": bytes, "answered_ms": phone.run_script(script).await? })
    );
    assert!(bytes < 300_000, "{bytes}");
    for (language, genuine, place) in [
        ("zh", "正品", "宁波"),
        ("de", "Echt", "Ningbo"),
        ("nl", "Echt", "Ningbo"),
        ("fr", "Authentique", "Chine"),
        ("en", "Genuine", "Ningbo"),
    ] {
        phone.choose_language(language).await?;
        assert_eq!(phone.text("#verdict").await?, genuine);
        assert!(phone.text("#fact-place").await?.contains(place));
        let fits = "return document.querySelector('.summary').getBoundingClientRect().bottom <= innerHeight
            && document.documentElement.scrollWidth <= 375";
        assert_eq!(phone.run_script(fits).await?, true, "{language}");
    }
    assert!(phone.text("#as-of").await?.starts_with("No recall known as of"));
    assert_eq!(phone.text("#fact-maker").await?, "Minghui Lighting");
    assert_eq!(phone.text("#fact-materials").await?, "LED driver");
    assert_eq!(phone.text("#name").await?, HOSTILE);
    assert_eq!(phone.text("#about p").await?, HOSTILE);
    assert_eq!((phone.count("img").await?, phone.count(".picture img").await?), (1, 1));
    assert_eq!(phone.count("#contacts a").await?, 0);
    Ok(())
}

/// A file proves its serial number alone, has no source until its network is pinned, and shows nothing once altered.
async fn check_mailed_file(factory: &Factory, phone: &Chromium, lot: &Subject) -> TestResult {
    let file = factory.call(json!({ "call": "passport-file", "subject": lot, "serial": "R14X" }));
    let file = factory.save(&file, "mailed.html")?;
    assert_eq!(answer(phone, &file_url(&file)).await?, "genuine/unit");
    phone.find("#passport[data-confirmed=false]").await?;
    let anchor = factory.call(json!({ "call": "export", "subject": null, "record": null, "as": "anchor" }));
    phone
        .upload("add-anchor", &factory.save(&anchor, "anchor.json")?)
        .await?;
    phone.find("#passport[data-confirmed=true]").await?;
    let html = fs::read_to_string(&file)?;
    for (from, to, expected) in [
        ("R14X", "R15X", "unknown/no-serial"),
        ("Minghui", "Mingxui", "unknown/altered"),
    ] {
        let altered = file.with_file_name(format!("{to}.html"));
        fs::write(&altered, html.replace(from, to))?;
        assert_eq!(answer(phone, &file_url(&altered)).await?, expected);
    }
    assert_eq!(phone.count(".summary").await?, 0);
    Ok(())
}

/// What Safari 14 or Chrome 80 lacks.
const NEWER_FUNCTIONS: &str = "Array.prototype.at Object.getPrototypeOf(Uint8Array.prototype).at String.prototype.at \
    Array.prototype.findLast Array.prototype.findLastIndex Array.prototype.toSorted Array.prototype.toReversed \
    Array.prototype.with Object.hasOwn Object.groupBy Map.groupBy String.prototype.replaceAll \
    String.prototype.isWellFormed Element.prototype.replaceChildren Intl.DisplayNames Intl.ListFormat Promise.any \
    Promise.withResolvers window.structuredClone Uint8Array.fromHex Uint8Array.fromBase64 Uint8Array.prototype.toHex \
    Uint8Array.prototype.toBase64 Set.prototype.union";

#[tokio::test]
async fn an_older_phone_shows_a_recall_or_says_that_it_cannot_check() -> TestResult {
    let factory = Factory::new()?;
    let lot = factory.make(json!({ "number": "L", "name": { "en": "Lamp" } }), "A1", None);
    let text = json!({ "en": "Overheats" });
    factory.sign(
        "recalled",
        json!({ "about": [lot], "hazard": "serious", "reason": text, "instruction": text }),
    );
    let file = factory.save(
        &factory.call(json!({ "call": "passport-file", "subject": lot })),
        "new.html",
    )?;
    let html = fs::read_to_string(&file)?;
    let phone = Chromium::open_mobile(&file, &factory.folder.path().join("profile")).await?;
    let without = |missing: &str| -> TestResult<String> {
        // A script before the page's policy is not bound by it.
        let deletions = String::from_iter(missing.split(' ').map(|name| format!("delete {name};")));
        let page = file.with_file_name(format!("{}.html", missing.len()));
        fs::write(
            &page,
            html.replacen("<head>", &format!("<head><script>{deletions}</script>"), 1),
        )?;
        Ok(file_url(&page))
    };
    assert_eq!(answer(&phone, &without(NEWER_FUNCTIONS)?).await?, "recalled/recalled");
    assert_eq!(phone.run_script("return typeof [].toSorted").await?, "undefined");
    assert_eq!(phone.count("#unchecked").await?, 0);

    phone.visit(&without("Array.prototype.flatMap")?).await?;
    assert!(phone.text("#unchecked").await?.contains("could not check"));
    assert_eq!(phone.count("#verdict").await?, 0);
    phone.close().await
}
