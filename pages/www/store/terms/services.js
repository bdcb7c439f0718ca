/// The services that a store offers, which the API calls capabilities.
import { answersOf, fieldPart, isUnderWay, once } from '../../shared/deed.js';
import { html, repeat } from '../../shared/draw.js';
import { say } from '../../shared/words.js';
import { words } from './words.js';

const SERVICES = /** @type {(keyof typeof words.capabilities)[]} */ (Object.keys(words.capabilities));

/** @param {import('./cards.js').Editor} editor */
export function servicesCard({ store, edit, isLocked }) {
  const offered = (/** @type {string} */ name) => store.capabilities.find(each => each.capability === name);
  /** A service that stays keeps its own hours. @param {SubmitEvent} event */
  const save = event => {
    const ticked = answersOf(event);
    once('services', () => edit({ capabilities: SERVICES.filter(name => ticked[name]).map(capability => offered(capability) ?? { capability }) }), say.saved);
  };
  return html`<form class="card" aria-labelledby="services" @submit=${save}><h3 id="services">${words.services}<small class="line">${words.servicesMean}</small></h3>
    <div class="pair">${repeat(SERVICES, name => `${store.id} ${name}`, name => fieldPart({ name, label: words.capabilities[name], kind: 'tick', value: Boolean(offered(name)) }))}</div>
    <button ?disabled=${isLocked || isUnderWay('services')}>${words.saveServices}</button></form>`;
}
