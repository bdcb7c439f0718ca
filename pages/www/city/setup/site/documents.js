/// The editor of the legal documents. Each publication is a new version.
import { ApiError, requestJson } from '../../../shared/api.js';
import { city } from '../../../shared/city.js';
import { loadDraft, saveDraft } from '../../../shared/draft.js';
import { isRunning, openFormDialog, runAction } from '../../../shared/forms.js';
import { formatLongDay, language as readerLanguage, localDate, UserError, sentences } from '../../../shared/i18n.js';
import { documentView } from '../../../shared/legal/document.js';
import { texts as legalTexts } from '../../../shared/legal/texts.js';
import { polled } from '../../../shared/polling.js';
import { html, icon, live, nothing, redraw } from '../../../shared/render.js';
import { gaps } from '../../stuck/privacy.js';
import { outline, privacyTopics } from './outline.js';
import { editorPage, errorLine, languageName, reloadWhenServed, waitingFor } from './parts.js';
import { texts } from './texts.js';

/** @typedef {{language: string} & Partial<Record<(typeof NAMES)[number], string>>} Text */
/**
 * @typedef {{version: number, publishedAt?: string, texts: Text[], privacyTopics?: string[]}} Documents version 0: none
 *   is published
 */

const NAMES = /** @type {const} */ (['terms', 'privacy', 'imprint', 'withdrawal', 'accessibility']);
const MAX_LENGTH = 50_000;
/** Marks what the operator must still write or decide in an outline. */
const GAP = /\[\[.{0,40}/;

/** @type {() => import('../../../shared/polling.js').Polled<Documents>} */
const published = polled(
  () =>
    requestJson('GET', '/v1/legal-documents').catch(failure => {
      if (failure instanceof ApiError && failure.status === 404) return { version: 0, texts: [] };
      throw failure;
    }),
  60,
);

const topics = polled(() => privacyTopics(readerLanguage), 60);

/**
 * Returns the services and providers that the city has added since the operator last confirmed the privacy notice.
 * @param {Documents} current
 */
const uncovered = current => (topics().value ?? []).filter(({ key }) => !current.privacyTopics?.includes(key));

/** The list to save with the texts. It is never empty, because that would mean no change. */
const topicKeys = () => (topics().value ? ['orders', ...(topics().value ?? []).map(({ key }) => key)] : undefined);

/** @param {Documents} current */
const uncoveredList = current =>
  html`<div class="document">
    ${documentView(
      uncovered(current)
        .map(({ text }) => `- ${text}`)
        .join('\n'),
    )}
  </div>`;

/** @param {Documents} current */
function uncoveredCard(current) {
  if (!current.version || !uncovered(current).length) return nothing;
  const confirmCovered = () =>
    requestJson('PUT', '/v1/legal-documents', {
      body: { texts: current.texts, privacyTopics: topicKeys() },
      match: `"${current.version}"`,
      timeoutMs: 60_000,
    }).finally(() => Promise.all([published().reload(), gaps().reload()]));
  return html`<section class="card warn">
    <p><b>${texts.uncovered}</b></p>
    ${uncoveredList(current)}
    <div class="row"><button @click=${() => runAction('covered', confirmCovered)}>${texts.isCovered}</button></div>
  </section>`;
}

/**
 * @param {string} name
 * @returns {name is 'terms' | 'privacy'}
 */
const isRequired = name => name === 'terms' || name === 'privacy';

/**
 * The edited texts, with the version that they started from. They survive a reload.
 * @type {Documents | null}
 */
let draft = loadDraft('legal documents');
let shownLanguage = '';
let isPreview = false;
let error = '';

/**
 * @param {Documents} current
 * @param {string} language
 * @param {Partial<Text>} change
 */
function edit(current, language, change) {
  const { version, texts: before } = draft ?? current;
  const text = { language, terms: '', privacy: '', ...before.find(each => each.language === language), ...change };
  draft = { version, texts: [...before.filter(each => each.language !== language), text] };
  saveDraft('legal documents', draft);
  redraw();
}

function discard() {
  draft = null;
  error = '';
  saveDraft('legal documents', null);
}

/** @param {Documents} documents */
const languagesOf = documents => [...new Set([...city.languages, ...documents.texts.map(each => each.language)])];

/**
 * Returns the first reason why the texts cannot be published, and shows the language that has it.
 * @param {Text[]} written
 */
function findMistake(written) {
  for (const text of written) {
    for (const name of NAMES) {
      const content = text[name] ?? '';
      const gap = GAP.exec(content)?.[0];
      const isMissing = isRequired(name) && !content.trim();
      const where = `${legalTexts[name]} (${languageName(text.language)})`;
      if (gap || isMissing || content.length > MAX_LENGTH) shownLanguage = text.language;
      if (gap) return texts.hasGap(where, gap);
      if (isMissing) return texts.isEmpty(where);
      if (content.length > MAX_LENGTH) return texts.isTooLong(where);
    }
  }
  return written.length ? '' : texts.isEmpty(legalTexts.terms);
}

/**
 * @param {Documents} edited
 * @param {Documents} current
 */
function publish(edited, current) {
  const written = languagesOf(edited)
    .flatMap(code => edited.texts.filter(each => each.language === code))
    .filter(each => NAMES.some(name => each[name]?.trim()));
  error = findMistake(written);
  redraw();
  if (error) return;
  openFormDialog({
    title: texts.publishVersion(edited.version + 1),
    text: () =>
      html`<p>${texts.publishMeans}</p>
        ${
          uncovered(current).length
            ? html`<p>${texts.confirmsCovered}</p>
                ${uncoveredList(current)}`
            : nothing
        }`,
    button: texts.publish,
    async run() {
      const { version } = await requestJson('PUT', '/v1/legal-documents', {
        body: { texts: written, privacyTopics: topicKeys() },
        match: `"${edited.version}"`,
        timeoutMs: 60_000,
      }).catch(async failure => {
        if (!(failure instanceof ApiError && failure.status === 412)) throw failure;
        await published().reload();
        throw new UserError(texts.stale);
      });
      saveDraft('legal documents', null);
      await reloadWhenServed(served => served.legalVersion === version, texts.published);
    },
  });
}

/**
 * @param {Documents} current
 * @param {string} language
 * @param {(typeof NAMES)[number]} name
 */
function documentCard(current, language, name) {
  const text = (draft ?? current).texts.find(each => each.language === language)?.[name] ?? '';
  const insertOutline = () =>
    isRequired(name) && runAction(name, async () => edit(current, language, { [name]: await outline(name, language) }));
  return html`<section class="card" aria-labelledby=${name}>
    <div class="row wrap">
      <h3 class="grow" id=${name}>${legalTexts[name]}</h3>
      ${
        text.trim() || !isRequired(name)
          ? nothing
          : html`<button ?disabled=${isRunning(name)} @click=${insertOutline}>
              ${icon('plus')}${texts.insertOutline}
            </button>`
      }
    </div>
    ${isRequired(name) ? nothing : html`<p class="soft">${texts.optional}</p>`}
    ${
      isPreview
        ? html`<div class="stack document" lang=${language}>${documentView(text)}</div>`
        : html`<textarea
            aria-labelledby=${name}
            lang=${language}
            rows=${isRequired(name) || text ? 16 : 3}
            .value=${live(text)}
            @input=${(/** @type {{target: HTMLTextAreaElement}} */ { target }) =>
              // Word processors paste page and line breaks as control characters.
              edit(current, language, { [name]: target.value.replace(/[^\P{Cc}\n\t]/gu, '\n') })}
          ></textarea>`
    }
  </section>`;
}

/** @param {Documents} current */
function editor(current) {
  const languages = languagesOf(draft ?? current);
  const language = shownLanguage || (languages[0] ?? 'en');
  /** @param {() => void} change */
  const changing = change => () => {
    change();
    redraw();
  };
  const rebase = () => Object.assign(draft ?? {}, { version: current.version });
  return html`<p class="note">${icon('warn')}<span>${texts.notLegalAdvice}</span></p>
    ${uncoveredCard(current)}
    ${
      draft && draft.version < current.version
        ? html`<p class="note hot" role="alert">
            <span>${texts.newerVersion(current.version)}</span
            ><button @click=${changing(rebase)}>${texts.keepMine}</button>
          </p>`
        : nothing
    }
    <p>
      ${
        current.publishedAt
          ? html`<a href="/legal/" target="_blank"
              >${legalTexts.version(current.version, formatLongDay(localDate(current.publishedAt)))}</a
            >`
          : legalTexts.notPublished
      }
    </p>
    <div class="row wrap">
      ${
        languages.length > 1
          ? languages.map(
              code =>
                html`<button
                  class=${code === language ? 'go' : ''}
                  aria-pressed=${code === language}
                  @click=${changing(() => (shownLanguage = code))}
                >
                  ${languageName(code)}
                </button>`,
            )
          : nothing
      }
      <label class="tick push"
        ><input type="checkbox" .checked=${isPreview} @change=${changing(() => (isPreview = !isPreview))} /><span
          >${texts.preview}</span
        ></label
      >
    </div>
    <p class="soft">${sentences(texts.formatHint, texts.linkHint)}</p>
    ${NAMES.map(name => documentCard(current, language, name))}${errorLine(error)}
    <div class="row wrap">
      <button class="go" ?disabled=${!draft} @click=${() => draft && publish(draft, current)}>${texts.publish}</button>
      ${
        draft
          ? html`<button
              class="plain"
              @click=${() => openFormDialog({ title: texts.discard, button: texts.discard, isDestructive: true, run: async () => discard() })}
            >
              ${texts.discard}
            </button>`
          : nothing
      }
    </div>`;
}

export function documentsPage() {
  const source = published();
  return editorPage(texts.documents, texts.documentsMean, source.value ? editor(source.value) : waitingFor(source));
}
