# What openapi_description.py cannot learn from the TypeScript bindings. test_openapi.py checks it against the server.

# The public calls are those with an example. The test sends the examples in this order, and signs each review.
# US stands for a party.
examples:
  set-up:
    call: set-up
    profile: { name: { en: Ningbo Lamps, zh: 宁波灯具 }, country: CN, roles: [exporter], identifiers: [] }
    passphrase: only to try it out
  unlock: { call: unlock, passphrase: only to try it out }
  session: { call: session }
  review a product and two partners:
    call: review
    payloads:
      - kind: supply-chain.product-defined.1
        body: { number: LAMP-1, name: { en: Desk lamp }, unit: H87, net_grams: 800, hs: "940521" }
      - kind: parties.partner-named.1
        body:
          number: C-1
          profile: { name: { en: Hansa Licht }, country: DE, roles: [buyer], identifiers: [] }
      - kind: parties.partner-named.1
        body:
          number: V-1
          profile: { name: { en: Yuyao Lighting }, country: CN, roles: [manufacturer], identifiers: [] }
  sign: { call: sign, review: REVIEW }
  review-lot:
    call: review-lot
    lot:
      number: L-1
      product: product:US:LAMP-1
      quantity: { value: 500, scale: 0, unit: H87 }
      origin: CN
      place: &ningbo { name: Ningbo, country: CN, locode: CNNGB }
      at: { time: "2026-03-02T09:00:00+08:00", zone: "+08:00" }
    materials:
      - material: Aluminium
        number: AL-77
        supplier: Foshan Metals
        origin: CN
        quantity: { value: 4205, scale: 1, unit: KGM }
    attached: []
  review-processing:
    call: review-processing
    processing:
      inputs: [{ lot: "lot:US:L-1", quantity: { value: 20, scale: 0, unit: H87 } }]
      outputs: [{ number: L-2, product: "product:US:LAMP-1", quantity: { value: 20, scale: 0, unit: H87 } }]
      place: *ningbo
      at: { time: "2026-03-03T01:00:00Z", zone: "+08:00" }
    expires: {}
  review-void: { call: review-void, record: &record 9f2c5d1e7a8b4c3d6e0f1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f, reason: Entered twice }
  stock-list: { call: stock-list, day: "2026-03-31" }
  list: { call: list, table: lots, text: "", chip: all, sort: number, descending: false, offset: 0, limit: 50 }
  search: { call: search, text: L-1, limit: 10 }
  trace: { call: trace, subject: "lot:US:L-1" }
  review a sale:
    call: order-review
    input:
      purpose: sale
      number: SO-1
      party: { partner: "partner:US:C-1" }
      currency: USD
      lines:
        - product: { known: "product:US:LAMP-1" }
          quantity: { value: 300, scale: 0, unit: H87 }
          price: 125000
      delivery: { incoterm: FOB, place: *ningbo, by: "2026-03-31T23:59:59+08:00" }
      terms: { ordered: "2026-03-04T10:00:00+08:00" }
  review a purchase:
    call: order-review
    input:
      purpose: purchase
      number: PO-1
      party: { partner: "partner:US:V-1" }
      currency: CNY
      lines:
        - product: { known: "product:US:LAMP-1" }
          quantity: { value: 100, scale: 0, unit: H87 }
          price: 450000
      delivery: { incoterm: DAP, place: *ningbo, by: "2026-03-20T23:59:59+08:00" }
      terms: { ordered: "2026-03-04T11:00:00+08:00" }
  review-goods-receipt:
    call: review-goods-receipt
    input:
      order: order:US:PO-1
      day: "2026-03-06"
      origin: CN
      made_on: "2026-02-25"
      packages: 10
      lines: [{ product: "product:US:LAMP-1", number: YY-2602, received: { value: 100, scale: 0, unit: H87 } }]
  order-sheet: { call: order-sheet, order: "order:US:SO-1" }
  packing-draft: { call: packing-draft, subject: "order:US:SO-1" }
  packing-review:
    call: packing-review
    input:
      subject: order:US:SO-1
      number: S-1
      legs: [{ from: *ningbo, to: &hamburg { name: Hamburg, country: DE, locode: DEHAM }, mode: vessel }]
      containers: [{ number: CSQU3054383, kind: 40HQ }]
      rows: [{ product: "product:US:LAMP-1", lot: L-1, cartons: 20, per_carton: "10", gross_grams: 9000 }]
      at: { time: "2026-03-09T14:00:00+08:00", zone: "+08:00" }
  review a shipment without an order:
    call: review
    payloads:
      - kind: logistics.shipment-planned.1
        body:
          number: S-2
          consignor: { party: US }
          consignee: { partner: "partner:US:C-1" }
          legs: [{ from: *ningbo, to: *hamburg, mode: air }]
          cargo: { description: Samples, packages: 1 }
  review-status:
    call: review-status
    shipment: shipment:US:S-1
    entry: { kind: departed, place: CNNGB, time: "2026-03-10T18:00:00+08:00", containers: [] }
  import-preview:
    call: import-preview
    name: status.csv
    as: events
    # Container,Event,Station,Time / CSQU3054383,Arrived,DEHAM,2026-04-14 07:30
    file: Q29udGFpbmVyLEV2ZW50LFN0YXRpb24sVGltZQpDU1FVMzA1NDM4MyxBcnJpdmVkLERFSEFNLDIwMjYtMDQtMTQgMDc6MzAK
  import-start: { call: import-start, import: IMPORT, mended: [] }
  import-progress: { call: import-progress, import: IMPORT }
  shipment-progress: { call: shipment-progress, shipment: "shipment:US:S-1" }
  billing-review:
    call: billing-review
    input: { about: "order:US:SO-1", number: INV-1, day: "2026-03-10", due: "2026-04-09", vat: { rate: 0, included: false } }
  paper: { call: paper, paper: invoice, subject: "invoice:US:INV-1", language: en+zh }
  receipt-review:
    call: receipt-review
    input: { about: "invoice:US:INV-1", amount: 250000, currency: USD, day: "2026-04-08", reference: TT 4711 }
  order-step-review: { call: order-step-review, orders: ["order:US:SO-1"], step: close, reason: The rest is not needed }
  records: { call: records, from: "2026-03-01T00:00:00+08:00", offset: 0, limit: 100 }
  export the anchor: { call: export, as: anchor }
  export evidence: { call: export, subject: "lot:US:L-1", as: evidence, for: "partner:US:C-1" }
  pin-network: { call: pin-network, anchor: ANCHOR }
  verify: { call: verify, file: EVIDENCE, anchor: ANCHOR }
  backup: { call: backup }

# The kinds whose bodies are described.
kinds:
  - supply-chain.product-defined.1
  - supply-chain.product-amended.1
  - parties.partner-named.1
  - logistics.shipment-planned.1

# In a request, a member that may be null can be left out, and so can these.
defaulted: [BillingInput.about, CashReceiptInput.about, Instalment.days, Mapping.defaults, Pricing.fees]

# Every other object in a request refuses unknown members.
ignore_unknown_members:
  [Container, Dimensions, Instalment, LineDetails, LineProduct.new, NamedAddress, OrderTerms, Pallets, Payload,
   SellingUnit]

# The maps whose keys are subjects.
keyed_by_subject: [OrderStepReviewRequest.goods, ShortfallAnswer.origins]

# The members of requests that have one of the `schemas` below. `*` is any type. Other numbers are a `Count`.
formats:
  Amount: ["*.amount", OrderInput.freight]
  Base64: ["*.anchor", "*.file", SetUpRequest.invitation]
  Country: ["*.origin", OfferFilter.seat, Place.country]
  Currency: ["*.currency"]
  Day: ["*.day", "*.expires", ListPeriod.*]
  Grams: ["*_grams"]
  Hash: ["*.record", Provenance.evidence, Provenance.network, Serials.root]
  Microdegrees: [Point.*]
  OffsetTime: [RecordsRequest.from, RecordsRequest.to, StatusEntry.eta, StatusEntry.time]
  Party: [PartyRef.party, ListRequest.by, AmendmentProductDefined.owner]
  Scale: ["*.scale"]
  Digits: [Quantity.value, SellingUnit.value]
  Days: [Instalment.days, OrderInput.withdrawal]
  Stars: [OfferFilter.stars]
  Subject:
    ["*.subject", "*.subjects", "*.shipment", "*.orders", "*.former_codes", CommercialLine.product, IssueLine.product,
     LotAnswer.product,
     LineProduct.known, ListFilter.party, LotMade.product, LotOutput.product, LotUse.lot, LotUse.received_in,
     OrderInput.order, OrderSheetRequest.order, PackingRow.product, PartyRef.partner, Processed.reservations,
     OrderReviewRequest.articles, TraceRequest.also, GoodsReceiptInput.order, GoodsReceiptLine.product,
     GoodsReceiptLine.lot]
  Time:
    [Delivery.by, EventTime.time, Leg.arrives, Leg.departs, OrderInput.until, OrderTerms.ordered, PackingInput.eta,
     Provenance.time, ShipmentPlanned.due, ShipmentPlanned.eta]
  Zone: [EventTime.zone]

# Added to the generated schema of the same name, if there is one.
schemas:
  Amount:
    description: "Money in the currency's minor units: 1250 is USD 12.50, or JPY 1,250."
    type: integer
    format: int64
  Base64: { description: A file in base64., type: string, contentEncoding: base64 }
  Bps: { description: "A share in basis points: 1900 is 19%.", minimum: 0, maximum: 4294967295 }
  Count: { type: integer, minimum: 0, maximum: 4294967295 }
  Country: { description: ISO 3166-1 alpha-2., type: string, pattern: "^[A-Z]{2}$", examples: [CN] }
  Currency: { description: ISO 4217., type: string, pattern: "^[A-Z]{3}$", examples: [USD] }
  Day: { type: string, format: date, examples: ["2026-03-31"] }
  Days: { type: integer, minimum: 0, maximum: 255 }
  Decimal:
    description: An exact number as text, with at most 14 digits before the point and 6 after it.
    pattern: '^-?[0-9]{1,14}(\.[0-9]{1,6})?$'
    examples: ["20.5"]
  Digits: { type: integer, format: int64 }
  Grams: { type: integer, format: int64, minimum: 0 }
  Hash:
    description: A SHA-256 hash, such as the id of a record.
    type: string
    pattern: "^[0-9a-f]{64}$"
    examples: [*record]
  Microdegrees: { description: Millionths of a degree., type: integer, minimum: -180000000, maximum: 180000000 }
  OffsetTime:
    description: RFC 3339. The offset is kept as that of the place.
    type: string
    format: date-time
    examples: ["2026-03-10T18:00:00+08:00"]
  Party:
    description: A firm with a key of its own. Ours is `party` in the reply of `session`.
    type: string
    pattern: "^did:key:z6Mk[1-9A-HJ-NP-Za-km-z]{44}$"
    examples: [US]
  Quantity: { description: "`value` × 10^−`scale` of `unit`: 12.5 kg is 125, 1 and `KGM`. Pieces are whole." }
  Scale: { type: integer, minimum: 0, maximum: 6 }
  Stars: { type: integer, minimum: 1, maximum: 5 }
  Subject:
    description: >-
      The id of a product, lot, partner, order, shipment or the like: `TYPE:PARTY:NUMBER`, with the party that made it.
      Percent-encode every byte of the number other than ASCII letters, digits and `._~/-`, in upper case.
      A row of `list` has it as `subject`.
    type: string
    pattern: "^[a-z-]+:(did:key:[0-9A-Za-z]+:)?[0-9A-Za-z._~/%-]+$"
    examples: ["lot:US:L-1"]
  Time:
    description: RFC 3339 with any offset, in the years 2000 to 9999. It is kept in UTC, cut to milliseconds.
    type: string
    format: date-time
    examples: ["2026-03-02T09:00:00+08:00"]
  Unit: { description: "UN/ECE Recommendation 20: `H87` is a piece, `PR` a pair, `KGM` a kilogram." }
  UnitPrice: { description: "In ten-thousandths of the currency: 125000 is 12.50.", format: int64 }
  Zone: { type: string, pattern: "^[+-][0-9]{2}:[0-9]{2}$", examples: ["+08:00"] }
  InCount: { description: Whether the stock counts in a review's `later_counts` included this entry., type: boolean }
  Strict:
    description: An import signs all rows or none, and only under readings that a person has confirmed.
    type: boolean
  Wait: { description: "`false`: fail with `updating` instead of waiting for derived figures.", type: boolean }
  Call:
    description: The request of a call, with the call's name as a further member.
    type: object
    properties: { call: { type: string } }
    required: [call]
  Reply: { description: The reply of the call that the request names. }
  OtherPayload:
    description: A record of another kind. docs/protocol.md specifies its body.
    type: object
    properties: { kind: { type: string }, body: { type: object } }
    required: [kind, body]
  Event:
    description: Ignore an event that you do not know.
    type: object
    properties:
      event:
        description: >-
          `touched`: `subjects` have changed. `import`: call `import-progress`. `session`: anything may have changed,
          or events were missed.
        type: string
      height: { type: integer }
      subjects: { type: array, items: { $ref: "#/components/schemas/Subject" } }
      import: { type: string }
    required: [event]

# The members that every call takes.
flags: { strict: Strict, in_count: InCount, wait: Wait }

# What the endpoint adds to an error.
error_members:
  message: { description: "The error in words, in the language of `Accept-Language` or else the firm's.", type: string }
  answer_with:
    description: "Of a question: the path of the member that answers it, such as `input.due`. Repeat the call with it."
    type: string

document:
  openapi: 3.1.0
  info:
    title: Sealroad
    version: "2"
    description: |-
      The public calls of `sealroad serve`. http-api.md says how to start the server. Later versions may add members and values.

      Writing takes two calls. One that replies with a `Review` only prepares records: if it has no `problems`, pass its `review` to `sign`. A reply with more in it has the `Review` as its member `review`.

      The examples work in their order on an empty folder, if each review is signed; `x-example-order` lists them. Replace their `did:key:…` with the `party` that `set-up` returns, and these words with values from earlier replies: `REVIEW` (`review`), `IMPORT` (`import`), `ANCHOR` and `EVIDENCE` (`content` of `export`). `review-void` takes an id from the reply of `sign`.

      Written by tests/python/openapi_description.py; do not edit.
    license: { name: Apache-2.0, identifier: Apache-2.0 }
  servers:
    - url: http://127.0.0.1:{port}
      variables: { port: { default: "8080", description: "That of `sealroad serve --port`, or of the `url` that it prints." } }
  security: [{ header: [] }]
  paths:
    # Each call's own path gets the parameters and the errors of this one.
    /call:
      post:
        operationId: call
        description: Makes the call that the member `call` names. Its own path answers alike, and has its schemas.
        parameters: [{ $ref: "#/components/parameters/AcceptLanguage" }]
        requestBody:
          required: true
          content: { application/json: { schema: { $ref: "#/components/schemas/Call" } } }
        responses:
          "200":
            description: The reply.
            content: { application/json: { schema: { $ref: "#/components/schemas/Reply" } } }
          "401": &wrong-token { $ref: "#/components/responses/WrongToken" }
          "403": &forbidden { $ref: "#/components/responses/Forbidden" }
          "413": { $ref: "#/components/responses/TooLarge" }
          "422": { $ref: "#/components/responses/Failed" }
          "500": { $ref: "#/components/responses/ProgramFault" }
    /events:
      get:
        operationId: events
        description: Follow changes. Events are not replayed. After reconnecting, read what was missed with `records`.
        security: [{ query: [] }]
        responses:
          "200":
            description: Server-sent events. Each `data:` line is an `Event` in JSON.
            content: { text/event-stream: { schema: { type: string }, x-event: { $ref: "#/components/schemas/Event" } } }
          "401": *wrong-token
          "403": *forbidden
  components:
    securitySchemes:
      header: { type: apiKey, in: header, name: x-sealroad-token }
      query: { type: apiKey, in: query, name: token }
    parameters:
      AcceptLanguage:
        name: Accept-Language
        in: header
        description: "The language of errors: `en`, `zh` or `de`. Without one of these, the firm's."
        schema: { type: string }
    responses:
      WrongToken:
        description: "`wrong-token`."
        content: &error { application/json: { schema: { $ref: "#/components/schemas/UserError" } } }
      Forbidden:
        description: Wrong `Host` or `Origin`.
        content: { text/plain: { schema: { type: string } } }
      TooLarge: { description: The body is too large or too slow., content: *error }
      Failed:
        description: The call failed. A malformed one has the code `bad-call`, and the member's path in `field`.
        content: *error
      ProgramFault: { description: "`program-fault`.", content: *error }
