// Shows an error in place of the part of the window that cannot be drawn, and leaves the rest working.

import { Component, type ReactNode } from "react";
import { isLoadFailure } from "../../api/errors";
import { ErrorBanner } from "./CallStatus";

interface BoundaryProps {
  children: ReactNode;
  /** The children are drawn again when this changes. */
  resetKey?: string;
  /** Lays out the message. */
  frame?(message: ReactNode): ReactNode;
  /** Replaces drawing the children again. */
  onRetry?(): void;
}

export class ErrorBoundary extends Component<BoundaryProps, { error: unknown }> {
  override state: { error: unknown } = { error: null };
  static getDerivedStateFromError(error: unknown) {
    return { error };
  }
  private reset = () => this.setState({ error: null });
  override componentDidUpdate(before: BoundaryProps, { error }: { error: unknown }) {
    if (error !== null && before.resetKey !== this.props.resetKey) this.reset();
  }
  override render() {
    const { children, frame, onRetry } = this.props;
    if (this.state.error === null) return children;
    const retry = isLoadFailure(this.state.error) ? () => window.location.reload() : this.reset;
    const message = <ErrorBanner error={this.state.error} onRetry={onRetry ?? retry} />;
    return frame ? frame(message) : message;
  }
}
