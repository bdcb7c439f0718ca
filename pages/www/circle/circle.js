/// What a 15-minute circle has and what it lacks, for everybody: without a login, and on paper.
import { who } from '../shared/api.js';
import { followAddress, link, view } from '../shared/address.js';
import { once, questionPart } from '../shared/deed.js';
import { draw, html, icon, lostNote, nothing, setTitle, show } from '../shared/draw.js';
import { keepFresh } from '../shared/fresh.js';
import { languageSwitch } from '../shared/languages.js';
import { line, onLine, watchLine } from '../shared/line.js';
import { named, rulebook } from '../shared/rules.js';
import { chooseSize, clock, date, longDay, reason, say, size } from '../shared/words.js';
import { circle, circles, me } from './known.js';
import { gradeName, late, missingPart, outletsPart, presentPart, projectsPart, satisfactionPart, surveysPart, wishesPart } from './parts.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Circle} Circle */

const ghost = html`<div class="card"><p class="ghost"></p><p class="ghost"></p></div>`;
/** @param {unknown} failure */
const wrongPart = failure => html`<p class="note hot" role="alert">${icon('warn')}<span>${reason(failure)}</span></p>`;

/** @param {Circle} one */
function whyNoGrade(one) {
  if (one.unknownPercent > (rulebook().value?.rules.targets?.unknownPercent ?? 10)) return words.tooManyUnknown(one.unknownPercent);
  const needed = rulebook().value?.rules.grades[0];
  return needed ? words.notEnough(needed.basicAtLeast, named(needed.name)) : '';
}

/** @param {Circle} one */
const gradePart = one => html`<section class="card">
  <p class="figure"><b>${one.grade ? gradeName(one.grade) : words.noGrade}</b><span>${one.grade ? nothing : whyNoGrade(one)}</span></p>
  <dl class="bill"><div><dt>${words.basics}</dt><dd><b>${one.basicPresent}</b> / ${one.basicOf}</dd></div><div><dt>${words.quality}</dt><dd><b>${one.qualityPresent}</b> / ${one.qualityOf}</dd></div>
    <div><dt>${words.livingHere}</dt><dd>${one.people.toLocaleString('en')}</dd></div></dl>
  <p class="soft">${words.gradedOn(longDay(date(one.at)), one.version, rulebook().value?.rules.name ?? '', one.rulebookVersion)}</p>
</section>`;

/** @param {Circle} one */
function versionsPart(one) {
  const [newest] = one.versions;
  const query = newest && newest.version !== one.version ? `?version=${one.version}` : '';
  return html`<section class="stack" aria-labelledby="versions"><h2 id="versions">${words.versions}</h2>
    <ol class="versions">${one.versions.slice(0, view().all ? undefined : 10).map(each => html`<li><a href=${link({ version: each === newest ? '' : each.version })} aria-current=${each.version === one.version ? 'true' : nothing}>${date(each.at)} ${clock(each.at)}</a> <span class="soft">${each.grade ? gradeName(each.grade) : words.noGrade}</span></li>`)}</ol>
    ${one.versions.length > 10 && !view().all ? html`<a class="noprint" href=${link({ all: 'yes' })}>${words.allVersions(one.versions.length)}</a>` : nothing}
    <p class="row wrap noprint"><button @click=${() => once('table', async () => (await import('./table.js')).toFile(`/v1/circles/${one.circleId}/table${query}`, `${one.circleId}.csv`))}>CSV</button><a class="button" href="/v1/circles/${one.circleId}${query}">JSON</a><button @click=${() => globalThis.print()}>${words.print}</button></p></section>`;
}

/** @param {string} id */
function circlePart(id) {
  const { version = '', kind } = view();
  const source = circle(`${id} ${/^\d+$/.test(version) ? version : ''}`);
  const one = source.value;
  if (!one) return html`<main>${source.wrong ? html`${wrongPart(source.wrong)}<a href=${link({}, {})}>${words.allCircles}</a>` : ghost}</main>`;
  const isPast = one.versions[0]?.version !== one.version;
  if (kind) return html`<main>${outletsPart(one, kind)}</main>`;
  return html`<main class="split"><section class="stack">
      ${isPast ? html`<p class="note">${icon('clock')}<span>${words.isPast(longDay(date(one.at)))}</span><a href=${link({ version: '' })}>${words.asNow}</a></p>` : nothing}
      ${gradePart(one)}${isPast ? nothing : html`${surveysPart(one)}${late(({ mendPart }) => mendPart(one))}`}${missingPart(one, isPast)}${presentPart(one, isPast)}</section>
    <section class="stack">${isPast ? nothing : late(({ weekPart }) => weekPart(one))}${satisfactionPart(one)}${late(({ targetsPart }) => targetsPart(one))}${isPast ? nothing : html`${projectsPart(one)}${wishesPart(one)}`}${versionsPart(one)}</section></main>`;
}

function listPart() {
  const source = circles();
  if (!source.value) return html`<main>${source.wrong ? wrongPart(source.wrong) : ghost}</main>`;
  if (!source.value.length) return html`<main><div class="card empty">${icon('city')}<p><b>${words.noCircles}</b></p></div></main>`;
  return html`<main><ul class="card list">${source.value.map(one => html`<li><a class="grow" href=${link({ id: one.circleId }, {})}><b>${named(one.name)}</b><small>${words.has(one.basicPresent, one.basicOf)}</small></a><span class="chip ${one.grade ? '' : 'off'}">${one.grade ? gradeName(one.grade) : words.noGrade}</span></li>`)}</ul></main>`;
}

function page() {
  rulebook();
  const { id = '' } = view();
  const known = /^[a-z][a-z0-9-]{1,39}$/.test(id) ? id : '';
  const name = known ? named(circle(`${known} `).value?.name) : '';
  setTitle(name || words.circles);
  return html`<header class="bar">${known ? html`<a class="button plain square noprint" href=${link(view().kind ? { kind: '' } : { id: '', version: '', all: '' })} aria-label=${say.back}>${icon('back')}</a>` : icon('mark', 'mark')}
      <h1>${name || words.circles}<small class="wideonly">${words.aQuarter}</small></h1>
      <button class="plain" @click=${() => { chooseSize(size() ? '' : 'elder'); draw(); }}>${size() ? say.usualSize : say.largeType}</button>
      ${languageSwitch()}</header>
    ${lostNote(line, say.lineLost)}
    ${known ? circlePart(known) : listPart()}
    ${questionPart()}`;
}

followAddress();
keepFresh();
watchLine();
onLine(draw);
show(page);
who().then(found => { me.person = found; draw(); }, () => {});
