// Parses an invitation for display before joining. The core validates it independently.

import { base64Of, fromBase64 } from "../../../components/FileDrop";

export interface Invitation {
  /** The file, base64. */
  content: string;
  /** Name of the network. */
  name: string;
  /** When the network was created. */
  created: string;
  validators: Array<{ key: string; name: string; addresses: string[] }>;
  /** Whether members read only their own business; null if the invitation does not say. */
  confidential: boolean | null;
  /** Whether anybody may join without admission. */
  open: boolean;
  /** The firm, if the invitation is for another of its computers. */
  firm: { name: string; party: string } | null;
  /** The label of the computer, if the firm has agreed to it in advance. */
  computer?: string;
}

/** Maximum size of an invitation, as in the core. */
const MAX_INVITATION_BYTES = 256 * 1024;

interface InvitationFile {
  form?: string;
  checkpoint?: { validators?: Array<{ key: string }> };
  firm?: { name: string; party: string; ticket?: { label: string } };
  open?: boolean;
  rules?: number;
  genesis?: { name?: string; created?: string; validators?: Array<{ key: string; party: string }> };
  seats?: Array<{ vote: string; name: string; addresses: string[] }>;
}

/** The file in a link, whose lines a mail program may have broken. */
const LINK = /sealroad-alliance:([\w\s-]+)\./;

/** Parses an invitation from a file or a message with its link; null if it is not one. */
export async function readInvitation(file: Blob): Promise<Invitation | null> {
  if (file.size > MAX_INVITATION_BYTES) return null;
  try {
    const whole = await base64Of(file);
    const linked = LINK.exec(atob(whole))?.[1];
    const content = linked ? btoa(atob(linked.replaceAll("-", "+").replaceAll("_", "/"))) : whole;
    const bytes = fromBase64(content);
    const parsed = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes)) as InvitationFile;
    const { genesis, seats: descriptors = [] } = parsed;
    if (parsed.form !== "sealroad-invitation.1" || !genesis?.name || !genesis.validators?.length) return null;
    // The set may have changed since the genesis. Without a checkpoint, the descriptors are the current ones.
    const listed = descriptors.length ? descriptors.map(({ vote }) => ({ key: vote })) : genesis.validators;
    const validators = (parsed.checkpoint?.validators ?? listed).map(({ key }) => {
      const descriptor = descriptors.find((one) => one.vote === key);
      return { key, name: descriptor?.name ?? "", addresses: descriptor?.addresses ?? [] };
    });
    const confidential = parsed.rules ? parsed.rules >= 2 : parsed.checkpoint ? false : null;
    const firm = parsed.firm ? { name: String(parsed.firm.name), party: String(parsed.firm.party) } : null;
    const open = parsed.open === true;
    const computer = parsed.firm?.ticket ? String(parsed.firm.ticket.label) : undefined;
    return {
      content,
      name: genesis.name,
      created: genesis.created ?? "",
      validators,
      confidential,
      open,
      firm,
      computer,
    };
  } catch {
    return null;
  }
}
