/// The map of recycling points. The chosen point and its neighbours show the level of the chosen material's bin.
import { distance } from '../../shared/distance.js';
import { map } from '../../shared/map/map.js';
import { html } from '../../shared/render.js';
import { userPlace } from '../shared/place.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/map/map.js').Spot} Spot */
/** @typedef {{at: Spot['at'], name: string, level: string, isFull: boolean, onTap: () => void}} BinPin */

const LABELLED_NEIGHBOURS = 2;
/** The view includes the resident's home only within this many metres. */
const NEAR_METRES = 1500;

/** The map's content, cached until it changes, because the map redraws for every new array. */
const shown = { pins: '', view: '', picture: /** @type {import('../../shared/map/map.js').MapContent} */ ({}) };

/** @param {string} text */
const label = text => html`<span>${text}</span>`;

/**
 * @param {BinPin} chosen
 * @param {BinPin[]} others
 * @param {string} material
 */
export function binsMap(chosen, others, material) {
  const pins = JSON.stringify([material, userPlace.point, chosen, others]);
  if (pins !== shown.pins) {
    const home = userPlace.point ? [userPlace.point] : [];
    const neighbours = [...others]
      .sort((one, other) => distance(one.at, chosen.at) - distance(other.at, chosen.at))
      .slice(0, LABELLED_NEIGHBOURS);
    const fit = [chosen.at, ...neighbours.map(each => each.at), ...home].filter(
      at => distance(at, chosen.at) < NEAR_METRES,
    );
    /** @type {Spot[]} */
    const spots = [
      ...others.map(
        ({ at, name, isFull, onTap }) =>
          /** @type {Spot} */ ({ at, name, onTap, pin: 'bin', radius: 13, colour: isFull ? 'edge' : 'soft' }),
      ),
      ...neighbours.map(
        ({ at, level }) => /** @type {Spot} */ ({ at, text: label(level), colour: 'edge', isOptional: true }),
      ),
      ...home.map(at => /** @type {Spot} */ ({ at, pin: 'door', radius: 14 })),
      { at: chosen.at, pin: 'bin', radius: 17, colour: chosen.isFull ? 'edge' : 'go' },
      { at: chosen.at, text: label(texts.levelOf(material, chosen.level)), isOptional: true },
    ];
    // A new fill level must not move a map that the user has panned.
    const view = JSON.stringify(fit);
    Object.assign(shown, { pins, view, picture: { spots, fit: view === shown.view ? shown.picture.fit : fit } });
  }
  return map(texts.onMap, shown.picture, 'bins-map');
}
