/// A circle's public page: the outlets that it has and lacks. It needs no login, and can be printed.
import { loadSession } from '../shared/api.js';
import { topDown } from '../shared/top-down.js';
import { interceptLinks, navigate, viewLink, urlState } from '../shared/url-state.js';
import { runAction, dialogView, chooser } from '../shared/forms.js';
import { redraw, html, icon, offlineNote, nothing, setTitle, showPage } from '../shared/render.js';
import { startPolling } from '../shared/polling.js';
import { languageSwitch } from '../shared/languages.js';
import { connection, onConnectionChange, watchConnection } from '../shared/connection.js';
import { localizedName, rulebook } from '../shared/rules.js';
import {
  setTextSize,
  formatTime,
  localDate,
  formatLongDay,
  errorMessage,
  commonTexts,
  textSize,
} from '../shared/i18n.js';
import { roundedPeople } from '../shared/estimate.js';
import { overviewPart } from './overview.js';
import { circleByKey, circles, me } from './data.js';
import {
  gradeName,
  lazyParts,
  missingPart,
  outletsPart,
  presentPart,
  projectsPart,
  satisfactionPart,
  surveysPart,
  wishesPart,
} from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Circle} Circle */

const sections = topDown();

const placeholder = html`<div class="card">
  <p class="ghost"></p>
  <p class="ghost"></p>
</div>`;
/** @param {unknown} failure */
const errorNote = failure =>
  html`<p class="note hot" role="alert">${icon('warn')}<span>${errorMessage(failure)}</span></p>`;

/** @param {Circle} shownCircle */
function whyNoGrade(shownCircle) {
  if (shownCircle.unknownPercent > (rulebook().value?.rules.targets?.unknownPercent ?? 10))
    return texts.tooManyUnknown(shownCircle.unknownPercent);
  const needed = rulebook().value?.rules.grades[0];
  return needed ? texts.notEnough(needed.basicAtLeast, localizedName(needed.name)) : '';
}

/** @param {{isPopulationEstimated?: boolean}} version */
const estimateMark = version =>
  version.isPopulationEstimated ? html` <span class="chip estimate">${texts.estimate}</span>` : nothing;

/** @param {Circle} shownCircle */
const gradePart = shownCircle =>
  html`<section class="card">
    <h2>
      ${shownCircle.grade ? texts.grade(gradeName(shownCircle.grade)) : texts.noGrade}${estimateMark(shownCircle)}<small
        >${shownCircle.grade ? nothing : whyNoGrade(shownCircle)}</small
      >
    </h2>
    <dl class="bill">
      <div>
        <dt>${texts.basics}</dt>
        <dd><b>${shownCircle.basicPresent}</b> / ${shownCircle.basicOf}</dd>
      </div>
      <div>
        <dt>${texts.quality}</dt>
        <dd><b>${shownCircle.qualityPresent}</b> / ${shownCircle.qualityOf}</dd>
      </div>
      <div>
        <dt>${texts.livingHere}</dt>
        <dd>
          ${roundedPeople(shownCircle.people, shownCircle).toLocaleString(commonTexts.language)}${estimateMark(shownCircle)}
        </dd>
      </div>
    </dl>
    ${shownCircle.isPopulationEstimated ? html`<p class="soft">${texts.estimateMeans}</p>` : nothing}
    <p class="soft">
      ${texts.gradedOn(formatLongDay(localDate(shownCircle.at)), shownCircle.version, shownCircle.rulebookVersion)}
    </p>
  </section>`;

/** @param {Circle} shownCircle */
function versionsPart(shownCircle) {
  const [newest] = shownCircle.versions;
  const query = newest && newest.version !== shownCircle.version ? `?version=${shownCircle.version}` : '';
  return html`<section class="stack" aria-labelledby="versions">
    <h2 id="versions">${texts.versions}</h2>
    <ol class="versions">
      ${shownCircle.versions.slice(0, urlState().all ? undefined : 10).map(
        each =>
          html`<li>
            <a
              href=${viewLink({ version: each === newest ? '' : each.version })}
              aria-current=${each.version === shownCircle.version ? 'true' : nothing}
              >${formatLongDay(localDate(each.at))} ${formatTime(each.at)}</a
            >
            <span class="soft">${each.grade ? gradeName(each.grade) : texts.noGrade}${estimateMark(each)}</span>
          </li>`,
      )}
    </ol>
    ${
      shownCircle.versions.length > 10 && !urlState().all
        ? html`<a class="noprint" href=${viewLink({ all: 'yes' })}
            >${texts.allVersions(shownCircle.versions.length)}</a
          >`
        : nothing
    }
    <p class="row wrap noprint">
      <button
        data-needs-browser
        @click=${() =>
          runAction('table', async () =>
            (await import('./table.js')).downloadCsv(
              `/v1/circles/${shownCircle.circleId}/table${query}`,
              `${shownCircle.circleId}.csv`,
            ),
          )}
      >
        CSV</button
      ><a class="button" href="/v1/circles/${shownCircle.circleId}${query}">JSON</a
      ><button data-needs-browser @click=${() => globalThis.print()}>${texts.print}</button>
    </p>
  </section>`;
}

/** @param {string} id */
function circlePart(id) {
  const { version = '', kind } = urlState();
  const source = circleByKey(`${id} ${/^\d+$/.test(version) ? version : ''}`);
  const shownCircle = source.value;
  // The choice of circles is above the map, which must not jump.
  if (!shownCircle || !(circles().value || circles().error))
    return html`<main>
      ${
        source.error ? html`${errorNote(source.error)}<a href=${viewLink({}, {})}>${texts.allCircles}</a>` : placeholder
      }
    </main>`;
  const isPast = shownCircle.versions[0]?.version !== shownCircle.version;
  if (kind) return html`<main>${outletsPart(shownCircle, kind)}</main>`;
  const current = (/** @type {(circle: Circle) => unknown} */ part) => () => (isPast ? nothing : part(shownCircle));
  const parts = sections(
    () => presentPart(shownCircle, isPast),
    () => missingPart(shownCircle, isPast),
    current(circle => lazyParts(({ repairsPart }) => repairsPart(circle))),
    current(surveysPart),
    () => gradePart(shownCircle),
    current(projectsPart),
    current(wishesPart),
    current(circle => lazyParts(({ weekPart }) => weekPart(circle))),
    () => html`${satisfactionPart(shownCircle)}${lazyParts(({ targetsPart }) => targetsPart(shownCircle))}`,
    () => versionsPart(shownCircle),
  );
  return html`<main class="split">
    <section class="stack">
      ${
        isPast
          ? html`<p class="note">
              ${icon('clock')}<span>${texts.isPast(formatLongDay(localDate(shownCircle.at)))}</span
              ><a href=${viewLink({ version: '' })}>${texts.asNow}</a>
            </p>`
          : nothing
      }
      ${circleChoice(id)}${overviewPart(shownCircle, isPast)}${parts.slice(0, 3)}
    </section>
    <section class="stack">${parts.slice(3)}</section>
  </main>`;
}

/** @param {string} id */
function circleChoice(id) {
  const all = circles().value ?? [];
  if (all.length < 2) return nothing;
  return html`<div class="noprint">
    ${chooser({
      label: texts.circles,
      isLabelHidden: true,
      options: all.map(({ circleId, name, grade, basicPresent, basicOf, isPopulationEstimated }) => [
        circleId,
        [
          localizedName(name),
          grade ? gradeName(grade) : texts.has(basicPresent, basicOf),
          isPopulationEstimated && texts.estimate,
        ]
          .filter(Boolean)
          .join(' · '),
      ]),
      value: id,
      choose: chosen => navigate(viewLink({ id: chosen }, {})),
    })}
  </div>`;
}

/** The page while there is no circle to show. */
function emptyPart() {
  const source = circles();
  if (!source.value) return html`<main>${source.error ? errorNote(source.error) : placeholder}</main>`;
  return html`<main>
    <div class="card empty">
      ${icon('city')}
      <p><b>${texts.noCircles}</b></p>
    </div>
  </main>`;
}

function page() {
  rulebook();
  const { id = '', kind } = urlState();
  const firstId = circles().value?.[0]?.circleId ?? '';
  const circleId = /^[a-z][a-z0-9-]{1,39}$/.test(id) ? id : firstId;
  const name = circleId ? localizedName(circleByKey(`${circleId} `).value?.name) : '';
  setTitle(name || texts.circles);
  return html`<header class="bar">
      ${
        kind
          ? html`<a class="button plain square noprint" href=${viewLink({ kind: '' })} aria-label=${commonTexts.back}
              >${icon('back')}</a
            >`
          : icon('mark', 'mark')
      }
      <h1>${name || texts.circles}<small class="wideonly">${texts.aQuarter}</small></h1>
      <button
        class="plain"
        @click=${() => {
          setTextSize(textSize() ? '' : 'elder');
          redraw();
        }}
      >
        ${textSize() ? commonTexts.usualSize : commonTexts.largeType}
      </button>
      ${languageSwitch()}
    </header>
    ${offlineNote(connection)} ${circleId ? circlePart(circleId) : emptyPart()} ${dialogView()}`;
}

interceptLinks();
startPolling();
watchConnection();
onConnectionChange(redraw);
showPage(page);
loadSession().then(
  found => {
    me.person = found;
    redraw();
  },
  () => {},
);
