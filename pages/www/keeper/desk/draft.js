/// The loan that the keeper is putting together. It stays while the keeper checks something in.
import { redraw } from '../../shared/render.js';

const emptyDraft = () => ({
  /** @type {{unitId: string, end?: string}[]} */
  units: [],
  /** @type {import('../../types.js').Borrower | undefined} */
  borrower: undefined,
  name: '',
  phone: '',
  /** Whether the service knows a similar person, and whether the keeper says that this is another one. */
  isSimilar: false,
  isNewBorrower: false,
  /** The typed name under which the service has found a reservation. */
  reservedName: '',
  isBesidesReservation: false,
  startedOn: '',
  /** Empty for each tool's usual period. */
  dueOn: '',
  dueTime: '',
  isFree: false,
  error: '',
  /** Whether the name field takes the focus when it is next shown. */
  wantsFocus: true,
});

export const draft = emptyDraft();

/** @param {Partial<typeof draft>} change */
export function changeDraft(change) {
  Object.assign(draft, { error: '' }, change);
  redraw();
}

export const discardDraft = () => changeDraft(emptyDraft());

/** @param {string} unitId */
export const addToLoan = unitId =>
  changeDraft({ units: draft.units.some(each => each.unitId === unitId) ? draft.units : [...draft.units, { unitId }] });
