/// Which of a booking's two codes the resident needs. The booking's page and My codes both lead with that one.
import { isCareSlot } from '../../shared/features.js';

/**
 * Whether the resident opens a lock. If not, the keeper needs the booking's desk code.
 * @param {import('../../types.js').AccessCode} access
 */
export const opensLock = access => Boolean(access.locks?.length);

/**
 * Whether these are rooms. A room without a lock provider may still have a keypad that checks the door code with the
 * server, which does not know of it.
 * @param {(import('../../types.js').Resource | undefined)[]} resources the booked resources
 */
export const mayHaveKeypad = resources =>
  resources.every(resource => resource?.kind === 'room' && !isCareSlot(resource));
