/// Finds the units that the keeper can lend at the desk.
import { isHomeService, isStall } from '../../shared/features.js';
import { facilityState } from '../facility.js';

/** @typedef {import('../../types.js').Unit} Unit */

/** @param {string} text */
export const normalizeText = text => text.normalize('NFKC').toLowerCase().trim();

/** @param {import('../../types.js').Resource | undefined} resource */
export const isTool = resource => resource?.kind === 'items' && !isStall(resource) && !isHomeService(resource);

/** @param {Unit} unit */
export const isLendable = unit => isTool(facilityState.resources.get(unit.resourceId));

/**
 * Finds the units whose label or tool has every word. Retired ones need their whole label.
 * @param {string} query normalised
 */
export function unitsMatching(query) {
  const words = query.split(/\s+/);
  return [...facilityState.resources.values()]
    .filter(isTool)
    .flatMap(tool =>
      tool.units.filter(unit =>
        unit.retired || (tool.retired && !unit.holder)
          ? unit.retired && normalizeText(unit.code) === query
          : words.every(word => normalizeText(`${tool.name} ${tool.secondName ?? ''} ${unit.code}`).includes(word)),
      ),
    );
}

/**
 * Finds the unit with a label. Case matters only if two labels differ in nothing else.
 * @param {string} label
 */
export function unitWithLabel(label) {
  const matches = [...facilityState.units.values()].filter(unit => normalizeText(unit.code) === normalizeText(label));
  return matches.find(unit => unit.code === label.trim()) ?? (matches.length === 1 ? matches[0] : undefined);
}

/** @param {import('../../types.js').Booking} booking */
export const isRenewable = ({ state, lines }) =>
  ['in_use', 'overdue'].includes(state) &&
  lines.every(line => facilityState.resources.get(line.resourceId)?.rules.loanDays);
