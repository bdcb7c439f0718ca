/// Whether a chain is trusted, so that its stores need no confirmation one by one.
import { ask, insist } from '../../shared/api.js';
import { isUnderWay, once } from '../../shared/deed.js';
import { html } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { say } from '../../shared/words.js';
import { stores } from '../known.js';
import { waiting } from '../parts.js';
import { words } from './words.js';

/** @type {(chainId: string) => import('../../shared/fresh.js').Fresh<{trusted: boolean}>} */
const trustOf = freshBy(chainId => ask('GET', `/v1/trusted-chains/${chainId}`), 60);

/** @param {string} chainId */
export function trustCard(chainId) {
  const trust = trustOf(chainId);
  if (!trust.value) return waiting(trust);
  const { trusted } = trust.value;
  const toggle = () => once('trust', async () => {
    await insist('PUT', `/v1/trusted-chains/${chainId}`, { trusted: !trusted });
    await Promise.all([trust.look(), stores().look()]);
  }, say.saved);
  return html`<div class="card"><h3>${trusted ? words.trusted : words.notTrusted}</h3><p class="soft">${words.trustMeans}</p>
    <button ?disabled=${isUnderWay('trust')} @click=${toggle}>${trusted ? words.distrust : words.trust}</button></div>`;
}
