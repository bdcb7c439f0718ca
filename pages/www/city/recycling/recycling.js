/// The operator's recycling pages: a checklist, and one section for each thing to set up.
import { go, link, view } from '../../shared/address.js';
import { html, live } from '../../shared/draw.js';
import { later } from '../../shared/later.js';
import { checklist } from './checklist.js';
import { crewsSection } from './crews.js';
import { itemsSection } from './items.js';
import { plantsSection } from './plants.js';
import { pricesSection } from './prices.js';
import { slotsSection } from './slots.js';
import { words } from './words.js';

const devices = later(() => import('./devices.js'), () => html`<p class="ghost"></p>`);
const sensors = later(() => import('./sensors/networks.js'), () => html`<p class="ghost"></p>`);

const SECTIONS = {
  checklist,
  plants: plantsSection,
  crews: crewsSection,
  items: itemsSection,
  slots: slotsSection,
  devices: () => devices(({ devicesSection }) => devicesSection()),
  sensors: () => sensors(({ sensorsSection }) => sensorsSection()),
  prices: pricesSection,
};
const NAMES = /** @type {(keyof typeof SECTIONS)[]} */ (Object.keys(SECTIONS));

export function recyclingPage() {
  const chosen = NAMES.find(name => name === view().section) ?? 'checklist';
  return html`<main class="narrow">
    <fieldset class="row wrap"><legend class="sr">${words.title}</legend>${NAMES.map(name => html`
      <label class="pick"><input type="radio" name="section" .checked=${live(name === chosen)} @change=${() => go(link({ view: 'recycling', section: name }, {}))}><span>${words.sections[name]}</span></label>`)}</fieldset>
    ${SECTIONS[chosen]()}</main>`;
}
