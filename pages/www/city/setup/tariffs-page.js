/// The page of the tariffs, under Settings.
import { html } from '../../shared/render.js';
import { feeTaxCard } from './fee-tax.js';
import { tariffCards } from './tariffs.js';
import { texts } from './texts.js';

export const tariffsPage = () =>
  html`<main>
    <p class="soft">${texts.tariffsMean}</p>
    <div class="columns">${tariffCards()}${feeTaxCard()}</div>
  </main>`;
