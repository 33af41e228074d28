// Plays three scan feedback tones that can be distinguished without looking at the screen.

const TONES = { ok: [880], double: [660, 660], unknown: [220, 180] } as const;

let audioContext: AudioContext | null = null;

export function playScanSound(outcome: keyof typeof TONES): void {
  if (typeof AudioContext === "undefined") return;
  audioContext ??= new AudioContext();
  const from = audioContext.currentTime;
  TONES[outcome].forEach((pitch, n) => {
    const source = (audioContext as AudioContext).createOscillator();
    const volume = (audioContext as AudioContext).createGain();
    source.frequency.value = pitch;
    volume.gain.setValueAtTime(0.15, from + n * 0.16);
    volume.gain.exponentialRampToValueAtTime(0.001, from + n * 0.16 + 0.13);
    source.connect(volume).connect((audioContext as AudioContext).destination);
    source.start(from + n * 0.16);
    source.stop(from + n * 0.16 + 0.14);
  });
}
