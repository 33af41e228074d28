// The deposit calculator: an order's value and four sliders give the deposit to ask for, and its derivation unfolds.

import { type PointerEvent, useId, useRef, useState } from "react";
import type { CurveParameter, DepositModelPage, DepositPoint, Money } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Digits, Mono } from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { assembleBody } from "../../../shared/form/assemble";
import { Fields } from "../../../shared/form/Fields";
import type { Field, FormValues } from "../../../shared/form/spec";
import { type Formats, useLocale } from "../../../shared/format/format";
import { applyBasisPoints, preferredCurrency } from "../../../shared/format/money";
import { useSession } from "../../../shared/session/session";

/** The inputs, in percent. */
type Inputs = Record<CurveParameter, number>;

/** The range of each slider. */
const SLIDER_RANGES: Record<CurveParameter, { from: number; to: number }> = {
  survival: { from: 1, to: 100 },
  detection: { from: 10, to: 100 },
  cost: { from: 0, to: 100 },
  discount: { from: 1, to: 100 },
};
const INPUT_NAMES = Object.keys(SLIDER_RANGES) as CurveParameter[];
/** A regular partner that orders every quarter, at a margin of a fifth. */
const DEFAULT_INPUTS: Inputs = { survival: 80, detection: 90, cost: 80, discount: 3 };
const WORTH_FIELDS: Field[] = [{ path: "worth", type: "money", label: "promise.worth", wide: true }];
/** The model runs on an order worth 10,000, so that its amounts are basis points of any order. */
const WHOLE = 10_000;

/** The core's units for one percent: basis points of the order, or millionths. */
const scaleOf = (name: CurveParameter): number => (name === "cost" ? 100 : 10_000);

function useDepositModel(numbers: Inputs, dragged: CurveParameter) {
  const stated = Object.fromEntries(INPUT_NAMES.map((name) => [name, numbers[name] * scaleOf(name)])) as Inputs;
  const { from, to } = SLIDER_RANGES[dragged];
  const scale = scaleOf(dragged);
  return useCall(
    { call: "promise", trade: { ...stated, worth: WHOLE }, dragged, from: from * scale, to: to * scale },
    { keepPrevious: true },
  );
}

const percent = (value: number, f: Formats): string => f.share(value * 100);

/** A share of the order in money, or in percent while no value is entered. */
const ofOrder = (share: number, worth: Money | undefined, f: Formats): string =>
  worth ? f.money(applyBasisPoints(worth, share)) : f.share(share);

/** The deposit in basis points, rounded up to a whole percent, since less would not deter a breach. */
const depositShare = (page: DepositModelPage): number => Math.ceil(page.proposal.deposit / 100) * 100;

interface SliderProps {
  name: CurveParameter;
  value: number;
  set(value: number): void;
}

function Slider({ name, value, set }: SliderProps) {
  const { t, f } = useLocale();
  const { from, to } = SLIDER_RANGES[name];
  const id = useId();
  return (
    <div className="sr-slider">
      <label htmlFor={id}>{t(`promise.${name}`)}</label>
      <Digits aria-hidden="true">{percent(value, f)}</Digits>
      <input
        id={id}
        type="range"
        min={from}
        max={to}
        value={value}
        aria-valuetext={percent(value, f)}
        aria-describedby={`${id}-why`}
        onChange={(e) => set(Number(e.currentTarget.value))}
        data-testid={`slider-${name}`}
      />
      <small id={`${id}-why`} className="sr-soft">
        {t(`promise.why.${name}`)}
      </small>
    </div>
  );
}

const CHART_BOX = { width: 640, height: 280, left: 64, right: 12, top: 12, bottom: 40 };
const PLOT_AREA = {
  width: CHART_BOX.width - CHART_BOX.left - CHART_BOX.right,
  height: CHART_BOX.height - CHART_BOX.top - CHART_BOX.bottom,
};

interface ChartProps {
  curve: DepositPoint[];
  dragged: CurveParameter;
  value: number;
  deposit: number;
  set(value: number): void;
}

/**
 * Plots the deposit against the last changed input. The chart is draggable; the sliders are its keyboard equivalent.
 */
function DepositChart({ curve, dragged, value, deposit, set }: ChartProps) {
  const { t, f } = useLocale();
  const { from, to } = SLIDER_RANGES[dragged];
  const x = (at: number) => CHART_BOX.left + ((at - from) / (to - from)) * PLOT_AREA.width;
  const y = (amount: number) => CHART_BOX.top + (1 - Math.min(amount, WHOLE) / WHOLE) * PLOT_AREA.height;
  const scale = scaleOf(dragged);
  const line = curve.map((point) => `${x(point.at / scale).toFixed(1)},${y(point.deposit).toFixed(1)}`).join(" ");
  const end = x((curve.at(-1)?.at ?? 0) / scale).toFixed(1);
  const drag = (event: PointerEvent<SVGSVGElement>) => {
    if (event.buttons !== 1) return;
    const box = event.currentTarget.getBoundingClientRect();
    const part = (((event.clientX - box.left) / box.width) * CHART_BOX.width - CHART_BOX.left) / PLOT_AREA.width;
    const at = from + Math.min(1, Math.max(0, part)) * (to - from);
    set(Math.round(at));
  };
  const label = t("promise.chart", {
    deposit: f.share(deposit),
    what: t(`promise.${dragged}`),
    at: percent(value, f),
  });
  return (
    <svg
      viewBox={`0 0 ${CHART_BOX.width} ${CHART_BOX.height}`}
      className="sr-promise-chart"
      role="img"
      aria-label={label}
      onPointerDown={drag}
      onPointerMove={drag}
      data-testid="promise-chart"
    >
      <polygon points={`${line} ${end},${CHART_BOX.top} ${x(from)},${CHART_BOX.top}`} className="sr-promise-honoured" />
      {[0, WHOLE / 2, WHOLE].map((amount) => (
        <g key={amount}>
          <line x1={x(from)} x2={x(to)} y1={y(amount)} y2={y(amount)} className="sr-promise-grid" />
          <text x={CHART_BOX.left - 8} y={y(amount) + 4} textAnchor="end">
            {f.share(amount)}
          </text>
        </g>
      ))}
      {[from, Math.floor((from + to) / 2), to].map((at, n) => (
        <text key={at} x={x(at)} y={CHART_BOX.height - 22} textAnchor={(["start", "middle", "end"] as const)[n]}>
          {percent(at, f)}
        </text>
      ))}
      <text
        x={CHART_BOX.left + PLOT_AREA.width / 2}
        y={CHART_BOX.height - 5}
        textAnchor="middle"
        className="sr-promise-axis"
      >
        {t(`promise.${dragged}`)}
      </text>
      <polyline points={line} className="sr-promise-line" />
      <line
        x1={x(value)}
        x2={x(value)}
        y1={CHART_BOX.top}
        y2={CHART_BOX.top + PLOT_AREA.height}
        className="sr-promise-here"
      />
      <circle cx={x(value)} cy={y(deposit)} r="6" className="sr-promise-dot" />
    </svg>
  );
}

/** The deposit to ask for, and what the partner stands to gain and lose. */
function DepositOutcome({ page, worth, detection }: { page: DepositModelPage; worth?: Money; detection: number }) {
  const { t, f } = useLocale();
  const share = depositShare(page);
  // The sum is worked out from its printed terms, so that a reader who checks it gets the same result.
  const part = (points: number) => (worth ? applyBasisPoints(worth, points).amount : points);
  const text = (amount: number) => (worth ? f.money({ ...worth, amount }) : f.share(amount));
  const gained = part(WHOLE / 2);
  const lost = part(Math.round(Math.max(page.proposal.at_risk, 0) / 100));
  const gain = text(gained);
  const loss = text(lost);
  const sum = {
    gain,
    loss,
    chance: percent(detection, f),
    result: text(Math.round(((gained - lost) * 100) / detection)),
  };
  const needed = t("promise.deposit", { deposit: ofOrder(share, worth, f), share: f.share(share) });
  return (
    <div className="sr-explain" role="status" data-testid="promise-outcome">
      <strong>{share === 0 ? t("promise.keeps") : share > WHOLE ? t("promise.too-risky") : needed}</strong>{" "}
      {f.text([
        t("promise.stakes", { gain, loss }),
        ...(share > 0 ? [t("promise.sum", sum)] : []),
        t("promise.estimate"),
      ])}
    </div>
  );
}

function Derivation({ page }: { page: DepositModelPage }) {
  const { t, f } = useLocale();
  const { threshold, explanation } = page.proposal;
  return (
    <details data-testid="promise-derivation">
      <summary>{t("promise.how")}</summary>
      <p>{t("promise.model")}</p>
      <p>
        <Mono>{"P > U / 2p − (U − C) / 2r,  r = (1 + δ) / q − 1"}</Mono>
      </p>
      <p>
        {f.text([
          f.local(explanation),
          threshold > 0 ? t("promise.threshold", { rate: f.share(Math.floor(threshold / 100)) }) : t("promise.never"),
        ])}
      </p>
    </details>
  );
}

export function DepositCalculator() {
  const { t } = useLocale();
  const currency = preferredCurrency(useSession().party_view?.profile.country);
  const [values, setValues] = useState<FormValues>({ worth: { text: "50000", currency } });
  const { body, problems } = assembleBody(WORTH_FIELDS, values);
  const [numbers, setNumbers] = useState(DEFAULT_INPUTS);
  const [dragged, setDragged] = useState<CurveParameter>("survival");
  const page = useDepositModel(numbers, dragged);
  // Until the new curve arrives, draw the old one against its own input.
  const drawn = useRef(dragged);
  if (!page.isPlaceholderData) drawn.current = dragged;
  const set = (name: CurveParameter, value: number) => {
    setNumbers((before) => ({ ...before, [name]: value }));
    setDragged(name);
  };
  return (
    <div className="sr-promise" data-testid="promise">
      <p className="sr-soft sr-lead">{t("promise.lead")}</p>
      <ErrorBanner error={page.error} />
      {page.data ? (
        <>
          <DepositOutcome page={page.data} worth={body.worth as Money | undefined} detection={numbers.detection} />
          <div className="sr-promise-both">
            <div className="sr-sliders">
              <Fields {...{ values, problems }} kind="" fields={WORTH_FIELDS} detail={null} me="" set={setValues} />
              {INPUT_NAMES.map((name) => (
                <Slider key={name} name={name} value={numbers[name]} set={(value) => set(name, value)} />
              ))}
            </div>
            <div>
              <figure>
                <figcaption className="sr-soft">{t("promise.axis")}</figcaption>
                <DepositChart
                  curve={page.data.curve}
                  dragged={drawn.current}
                  value={numbers[drawn.current]}
                  deposit={depositShare(page.data)}
                  set={(value) => set(drawn.current, value)}
                />
              </figure>
              <Derivation page={page.data} />
            </div>
          </div>
        </>
      ) : (
        !page.isError && <LoadingSkeleton lines={8} />
      )}
    </div>
  );
}
