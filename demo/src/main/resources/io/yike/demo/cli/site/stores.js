/// The stores near the resident: the map, and why one of them gets the order.
import { map } from '/0/shared/map/map.js';
import { html, icon } from '/0/shared/render.js';
import { texts as choiceTexts } from '/0/shared/store-choice/texts.js';
import { demo, names, shortName, texts as allTexts } from './demo.js';

const texts = allTexts.tours.order;
const pointOf = ({ latitude, longitude }) => ({ lat: latitude, lng: longitude });
const home = pointOf(demo.scene.home);

/** Before the order, the best store is the one that gave the price. */
const isBest = ({ verdict }) => verdict === 'offered' || verdict === 'quoted';

function reasonOf({ verdict, reason, promiseSeconds, lacksItems }) {
  if (verdict === 'passed_over')
    return lacksItems || !reason ? texts.lacksItems : (choiceTexts.reasons[reason] ?? choiceTexts.skipped);
  const stock = lacksItems ? texts.lacksItems : texts.hasEverything;
  return promiseSeconds ? `${stock} · ${texts.arrivesIn(Math.max(1, Math.round(promiseSeconds / 60)))}` : stock;
}

function verdictOf({ verdict, lacksItems }) {
  if (verdict === 'quoted') return html`<span class="chip">${texts.quoted}</span>`;
  if (verdict === 'offered') return html`<span class="chip">${icon('check')}${choiceTexts.chosen}</span>`;
  return html`<span class="chip off"
    >${verdict === 'eligible' && !lacksItems ? texts.slower : choiceTexts.skipped}</span
  >`;
}

export const whyCard = candidates =>
  html`<section class="card why">
    <h2>${choiceTexts.why}<small>${texts.rule}</small></h2>
    <ul class="list">
      ${candidates.map(
        store =>
          html`<li class=${isBest(store) ? 'won' : ''}>
            ${icon('shop')}<span class="grow"
              ><b>${shortName(store)} · ${texts.metres(store.metres)}</b><small>${reasonOf(store)}</small></span
            >${verdictOf(store)}
          </li>`,
      )}
    </ul>
  </section>`;

/** The map redraws whatever is a new array, so its content is kept until the state changes it. */
let drawn = { key: '' };

/** Shows the stores to choose from, or the ride once the courier has the bag. */
export function storesMap({ candidates, courier }, isRide) {
  const stores = isRide ? candidates.filter(isBest) : candidates;
  const key = JSON.stringify([stores, isRide && courier]);
  if (key !== drawn.key) {
    const points = [home, ...stores.flatMap(({ route }) => route.map(pointOf))];
    // The labels need room beside the outermost pins.
    const fit = [
      ...points,
      ...points.flatMap(at => [1, -1].map(side => ({ lat: at.lat + side * 3e-4, lng: at.lng + side * 8e-4 }))),
    ];
    drawn = {
      key,
      fit: JSON.stringify(fit) === JSON.stringify(drawn.fit) ? drawn.fit : fit,
      lines: stores.map(store => ({
        points: store.route.map(pointOf),
        isDotted: !isRide,
        colour: isBest(store) ? 'go-text' : 'edge',
      })),
      spots: [
        ...stores.map(store => ({
          at: pointOf(store.point),
          pin: 'store',
          colour: isBest(store) ? 'go' : 'edge',
          name: shortName(store),
          label: `${shortName(store)} · ${texts.metres(store.metres)}`,
        })),
        { at: home, icon: 'home', label: isRide ? '' : names.resident },
        ...(isRide ? [{ at: pointOf(courier), icon: 'scooter' }] : []),
      ],
    };
  }
  return map(isRide ? texts.mapOfRide : texts.mapOfStores, drawn);
}
