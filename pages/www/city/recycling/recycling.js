/// The operator's recycling pages: a checklist, and one section for each thing to set up.
import { urlState } from '../../shared/url-state.js';
import { html } from '../../shared/render.js';
import { lazyView } from '../../shared/lazy.js';
import { checklist } from './checklist.js';
import { crewsSection } from './crews.js';
import { itemsSection } from './items.js';
import { plantsSection } from './plants.js';
import { pricesSection } from './prices.js';
import { slotsSection } from './slots.js';

const devices = lazyView(
  () => import('./devices.js'),
  () => html`<p class="ghost"></p>`,
);
const sensors = lazyView(
  () => import('./sensors/networks.js'),
  () => html`<p class="ghost"></p>`,
);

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
  const chosen = NAMES.find(name => name === urlState().section) ?? 'checklist';
  const isNarrow = chosen === 'checklist' || (urlState().id && chosen !== 'devices');
  return html`<main class=${isNarrow ? 'narrow' : ''}>${SECTIONS[chosen]()}</main>`;
}
