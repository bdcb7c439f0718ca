/// The open chain, and the list of its branches that all views share.
import { fetchAll } from '../../shared/lists.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { polled } from '../../shared/polling.js';

/** @typedef {import('../../types.js').StoreSummary} Branch */

/** The chain's id. It is set once when the page opens. */
export const chain = { id: '' };

/** @type {Map<string, Branch>} */
let byId = new Map();
/** The names that several branches have. */
let sharedNames = new Set();

export const branches = polled(async () => {
  /** @type {Branch[]} */
  const all = await fetchAll(`/v1/stores?chainId=${chain.id}`);
  const collator = new Intl.Collator(undefined, { numeric: true });
  all.sort((a, b) => collator.compare(a.reference ?? a.name, b.reference ?? b.name));
  byId = new Map(all.map(branch => [branch.id, branch]));
  const names = all.map(branch => branch.name).sort();
  sharedNames = new Set(names.filter((name, index) => name === names[index + 1]));
  return all;
}, 60);

export const activeBranches = () => (branches().value ?? []).filter(branch => branch.standing !== 'retired');

/**
 * Returns a branch's number and name. Without a number, the address tells branches with one name apart.
 * @param {{name: string, reference?: string, id?: string, storeId?: string}} branch
 */
export function titleOf(branch) {
  if (branch.reference) return `${branch.reference} · ${nameOf(branch)}`;
  const listed = byId.get(branch.id ?? branch.storeId ?? '');
  return listed && sharedNames.has(listed.name) ? `${nameOf(branch)} · ${addressOf(listed)}` : nameOf(branch);
}

/**
 * Returns a branch's number and name; empty for another store, or while the list loads.
 * @param {string} [id]
 */
export function branchTitle(id = '') {
  const branch = branches().value && byId.get(id);
  return branch ? titleOf(branch) : '';
}

/**
 * The URL of a view of one branch.
 * @param {string} id
 * @param {string} [view]
 */
export const branchLink = (id, view = '') => `/store/?store=${id}${view && `#/${view}`}`;
