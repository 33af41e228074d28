// The deposit calculator: five sliders, whether performing pays off with those values, and the deposit needed if not.

import { type PointerEvent, useId, useRef, useState } from "react";
import type { CurveParameter, DepositModelPage, DepositPoint } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Digits, Section } from "../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../shared/CallStatus";
import { type Formats, useLocale } from "../../shared/format";

/** The inputs: worth and cost in any unit, the others in percent. */
type InputName = "worth" | CurveParameter;
type Inputs = Record<InputName, number>;

/** Range and step of each slider. */
const SLIDER_RANGES: Record<InputName, { from: number; to: number; step: number }> = {
  worth: { from: 1, to: 10, step: 0.1 },
  cost: { from: 0, to: 10, step: 0.1 },
  discount: { from: 1, to: 150, step: 1 },
  survival: { from: 1, to: 100, step: 1 },
  detection: { from: 10, to: 100, step: 1 },
};
const INPUT_NAMES = Object.keys(SLIDER_RANGES) as InputName[];
/** The symbols that the founding paper uses. */
const SYMBOLS: Record<InputName, string> = { worth: "U", cost: "C", discount: "δ", survival: "q", detection: "p" };
/** Defaults: a trade worth three that costs two, with half of all breaches detected. */
const DEFAULT_INPUTS: Inputs = { worth: 3, cost: 2, discount: 10, survival: 90, detection: 50 };
/** The core uses integers; these are its scale factors for one unit and for one percent. */
const UNIT_SCALE = 1_000;
const PERCENT_SCALE = 10_000;

const toCoreUnits = (name: InputName, value: number): number =>
  Math.round(value * (name === "worth" || name === "cost" ? UNIT_SCALE : PERCENT_SCALE));

function useDepositModel(numbers: Inputs, dragged: CurveParameter) {
  const all = INPUT_NAMES.map((name) => [name, toCoreUnits(name, numbers[name])]);
  const trade = Object.fromEntries(all) as Record<InputName, number>;
  const { from, to } = SLIDER_RANGES[dragged];
  return useCall(
    { call: "promise", trade, dragged, from: toCoreUnits(dragged, from), to: toCoreUnits(dragged, to) },
    { keepPrevious: true },
  );
}

const formatInput = (name: InputName, value: number, f: Formats): string =>
  name === "worth" || name === "cost" ? f.number(value) : f.share(value * 100);

interface SliderProps {
  name: InputName;
  value: number;
  set(value: number): void;
}

function Slider({ name, value, set }: SliderProps) {
  const { t, f } = useLocale();
  const { from, to, step } = SLIDER_RANGES[name];
  const id = useId();
  return (
    <div className="sr-slider">
      <label htmlFor={id}>
        {t(`promise.${name}`)} <i aria-hidden="true">{SYMBOLS[name]}</i>
      </label>
      <Digits aria-hidden="true">{formatInput(name, value, f)}</Digits>
      <input
        id={id}
        type="range"
        min={from}
        max={to}
        step={step}
        value={value}
        aria-valuetext={formatInput(name, value, f)}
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

/** Rounds up to a round number for the top of the axis. */
function axisMaximum(value: number): number {
  const size = 10 ** Math.floor(Math.log10(Math.max(value, 0.1)));
  return [1, 1.5, 2, 3, 4, 6, 8, 10].map((n) => n * size).find((n) => n >= value) ?? value;
}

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
  const { from, to, step } = SLIDER_RANGES[dragged];
  const top = axisMaximum(Math.max(...curve.map((point) => point.deposit)) / UNIT_SCALE);
  const x = (at: number) => CHART_BOX.left + ((at - from) / (to - from)) * PLOT_AREA.width;
  const y = (amount: number) => CHART_BOX.top + (1 - amount / top) * PLOT_AREA.height;
  const scale = dragged === "cost" ? UNIT_SCALE : PERCENT_SCALE;
  const line = curve
    .map((point) => `${x(point.at / scale).toFixed(1)},${y(point.deposit / UNIT_SCALE).toFixed(1)}`)
    .join(" ");
  const end = x((curve.at(-1)?.at ?? 0) / scale).toFixed(1);
  const drag = (event: PointerEvent<SVGSVGElement>) => {
    if (event.buttons !== 1) return;
    const box = event.currentTarget.getBoundingClientRect();
    const part = (((event.clientX - box.left) / box.width) * CHART_BOX.width - CHART_BOX.left) / PLOT_AREA.width;
    const at = from + Math.min(1, Math.max(0, part)) * (to - from);
    set(Math.round(at / step) * step);
  };
  const label = t("promise.chart", {
    deposit: f.number(deposit),
    what: t(`promise.${dragged}`),
    at: formatInput(dragged, value, f),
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
      {[0, top / 2, top].map((amount) => (
        <g key={amount}>
          <line x1={x(from)} x2={x(to)} y1={y(amount)} y2={y(amount)} className="sr-promise-grid" />
          <text x={CHART_BOX.left - 8} y={y(amount) + 4} textAnchor="end">
            {f.number(amount)}
          </text>
        </g>
      ))}
      {[from, (from + to) / 2, to].map((at, n) => (
        <text key={at} x={x(at)} y={CHART_BOX.height - 22} textAnchor={(["start", "middle", "end"] as const)[n]}>
          {formatInput(dragged, at, f)}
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
      <circle cx={x(value)} cy={y(Math.min(deposit, top))} r="6" className="sr-promise-dot" />
    </svg>
  );
}

/** The result, as a headline and an explanation. */
function DepositOutcome(props: { page: DepositModelPage; worth: number }) {
  const { t, f } = useLocale();
  const { proposal } = props.page;
  // The core returns the first integer above the required deposit. Round up, since less would not deter a breach.
  const needed = proposal.deposit - 1;
  const deposit = Math.ceil(needed / (UNIT_SCALE / 100)) / 100;
  const share = f.share(Math.ceil((needed * 1_000) / toCoreUnits("worth", props.worth)) * 10);
  const below = proposal.threshold > 0;
  return (
    <div className="sr-explain" role="status" data-testid="promise-outcome">
      <strong>
        {proposal.deposit > 0 ? t("promise.deposit", { deposit: f.number(deposit), share }) : t("promise.keeps")}
      </strong>{" "}
      {f.text([
        f.local(proposal.explanation),
        below ? t("promise.threshold", { rate: f.share(Math.floor(proposal.threshold / 100)) }) : t("promise.never"),
      ])}
    </div>
  );
}

export function DepositCalculator() {
  const { t, f } = useLocale();
  const [numbers, setNumbers] = useState(DEFAULT_INPUTS);
  const [dragged, setDragged] = useState<CurveParameter>("detection");
  const page = useDepositModel(numbers, dragged);
  // Until the new curve arrives, draw the old one against its own input.
  const drawn = useRef(dragged);
  if (!page.isPlaceholderData) drawn.current = dragged;
  const set = (name: InputName, value: number) => {
    setNumbers((before) => ({ ...before, [name]: Math.round(value * 10) / 10 }));
    if (name !== "worth") setDragged(name);
  };
  return (
    <div className="sr-promise" data-testid="promise">
      <p className="sr-soft sr-lead">{t("promise.lead")}</p>
      <ErrorBanner error={page.error} />
      {page.data ? (
        <>
          <DepositOutcome page={page.data} worth={numbers.worth} />
          <div className="sr-promise-both">
            <div className="sr-sliders">
              {INPUT_NAMES.map((name) => (
                <Slider key={name} name={name} value={numbers[name]} set={(value) => set(name, value)} />
              ))}
            </div>
            <figure>
              <figcaption className="sr-soft">{t("promise.axis")}</figcaption>
              <DepositChart
                curve={page.data.curve}
                dragged={drawn.current}
                value={numbers[drawn.current]}
                deposit={page.data.proposal.deposit / UNIT_SCALE}
                set={(value) => set(drawn.current, value)}
              />
            </figure>
          </div>
          <Section title={t("promise.paper")}>
            <p className="sr-explain">{f.local(page.data.note)}</p>
          </Section>
        </>
      ) : (
        !page.isError && <LoadingSkeleton lines={8} />
      )}
    </div>
  );
}
