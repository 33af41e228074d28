// Zooming and panning of a map by wheel, dragging and buttons.

import { type PointerEvent, useCallback, useEffect, useRef, useState } from "react";

/** A point `p` of the fitted map is drawn at `p * k + (x, y)`. */
interface Zoom {
  k: number;
  x: number;
  y: number;
}
const FITTED: Zoom = { k: 1, x: 0, y: 0 };
const MIN_ZOOM = 0.25;
const MAX_ZOOM = 32;
/** Pixels that a pointer moves before a click becomes a drag. */
const DRAG_THRESHOLD = 4;

/** A map inside a page that scrolls takes the wheel only with Ctrl. */
export function useZoom(takesWheel: boolean) {
  const frame = useRef<SVGSVGElement>(null);
  const [zoom, setZoom] = useState(FITTED);
  const drag = useRef<{ x: number; y: number; from: Zoom } | null>(null);
  const zoomAt = useCallback((factor: number, x: number, y: number) => {
    setZoom((old) => {
      const k = Math.min(MAX_ZOOM, Math.max(MIN_ZOOM, old.k * factor));
      return { k, x: x - ((x - old.x) * k) / old.k, y: y - ((y - old.y) * k) / old.k };
    });
  }, []);
  useEffect(() => {
    const element = frame.current;
    const onWheel = (event: Event) => {
      const { ctrlKey, deltaY, clientX, clientY } = event as WheelEvent;
      if (!element || !(takesWheel || ctrlKey)) return;
      event.preventDefault();
      const { left, top } = element.getBoundingClientRect();
      zoomAt(2 ** (-deltaY / 300), clientX - left, clientY - top);
    };
    // React's own wheel listener is passive and could not stop the page from scrolling.
    element?.addEventListener("wheel", onWheel, { passive: false });
    return () => element?.removeEventListener("wheel", onWheel);
  }, [takesWheel, zoomAt]);
  const handlers = {
    onPointerDown(event: PointerEvent) {
      drag.current = { x: event.clientX, y: event.clientY, from: zoom };
    },
    onPointerMove(event: PointerEvent) {
      if (event.buttons !== 1) drag.current = null;
      if (!drag.current) return;
      const { x, y, from } = drag.current;
      const dx = event.clientX - x;
      const dy = event.clientY - y;
      if (Math.hypot(dx, dy) < DRAG_THRESHOLD) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      setZoom({ k: from.k, x: from.x + dx, y: from.y + dy });
    },
  };
  return { zoom, zoomAt, reset: () => setZoom(FITTED), handlers, frame };
}
