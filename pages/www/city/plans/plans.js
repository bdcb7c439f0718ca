/// The needs and projects, and the residents' requests that they come from.
import { requestWithRetry } from '../../shared/api.js';
import { inLanguage } from '../../shared/names.js';
import { urlState, viewLink } from '../../shared/url-state.js';
import { openFormDialog, runAction } from '../../shared/forms.js';
import { html, nothing } from '../../shared/render.js';
import { kindName, rulebook } from '../../shared/rules.js';
import { localDate, formatLongDay } from '../../shared/i18n.js';
import { actionsColumn, dataTable, formatCount, noValue, stateChip } from '../../shared/table/table.js';
import { pointParameter, projects } from '../projects.js';
import { satisfactionText } from './satisfaction.js';
import { texts } from './texts.js';
import { openWishes, wishesTable } from './wishes.js';

/** @typedef {import('../../types.js').CityProject} CityProject */

/** The states in the order of the table. */
const STATES = ['need', 'project', 'opened', 'satisfied', 'answered'];
/**
 * The states in each view.
 * @type {Record<string, string[]>}
 */
const STATES_OF = { needs: ['need'], running: ['project', 'opened'], completed: ['satisfied'], declined: ['answered'] };

/**
 * Declines a need, or withdraws a project.
 * @param {CityProject} project
 */
const giveUp = project =>
  openFormDialog({
    title: project.title,
    button: project.state === 'need' ? texts.answer : texts.withdraw,
    successText: texts.isAnswered,
    text: () => texts.everybodyReads,
    fields: [{ name: 'reason', label: texts.whyNot, kind: 'long', max: 500 }],
    run: async ({ reason }) => {
      const step = project.state === 'need' ? 'refuse' : 'withdraw';
      await requestWithRetry('POST', `/v1/projects/${project.projectId}/steps`, { step, reason });
      await projects().reload();
    },
  });

/** @param {CityProject} project */
const onMap = project =>
  viewLink({ view: 'missing', kind: project.category, at: pointParameter(project.point), study: project.studyId }, {});

/** @param {CityProject} project */
const takeUp = ({ title, projectId }) =>
  runAction(`take up ${projectId}`, async () =>
    (await import('../new-project.js')).openProjectDialog(title, async () => projectId),
  );

/** @param {CityProject} project */
const correct = project =>
  runAction(`correct ${project.projectId}`, async () =>
    (await import('../new-project.js')).openProjectDialog(
      project.title,
      async () => project.projectId,
      project.spaceId,
      project,
    ),
  );

/** @param {CityProject} project */
const titleOf = project => inLanguage(project.title, project.secondTitle);

/** @param {CityProject} project */
const chip = ({ state, isLate }) =>
  state === 'project' && isLate
    ? stateChip(texts.isLate, 'hot')
    : stateChip(texts.states[state], state === 'need' ? 'hot' : STATES_OF.running?.includes(state) ? '' : 'off');

/**
 * What happened last, or what is due next.
 * @param {CityProject} project
 */
function progress({ state, history, satisfaction, isLate, dueOn }) {
  const last = history.at(-1);
  switch (state) {
    case 'need':
      return history.some(change => change.state === 'opened') ? texts.didNotHelp : noValue;
    case 'project':
      return dueOn ? (isLate ? texts.late : texts.due)(formatLongDay(dueOn)) : noValue;
    case 'opened':
      return html`${texts.opened(formatLongDay(localDate(last?.at ?? 0)))}<small
          >${satisfaction ? satisfactionText(satisfaction) : texts.askedLater}</small
        >`;
    case 'satisfied':
      return satisfaction ? satisfactionText(satisfaction) : noValue;
    default:
      return texts.refusedSince(last?.reason ?? '');
  }
}

/** @param {CityProject} project */
const buttons = project =>
  project.state === 'need'
    ? html`<button class="plain" @click=${() => giveUp(project)}>${texts.refuse}</button
        ><button @click=${() => takeUp(project)}>${texts.takeUp}</button>`
    : project.state === 'project'
      ? html`<button class="plain" @click=${() => giveUp(project)}>${texts.withdraw}</button
          ><button @click=${() => correct(project)}>${texts.correct}</button>`
      : nothing;

/** @param {string} view */
const projectsIn = view => projects().value?.filter(project => STATES_OF[view]?.includes(project.state) ?? true);

/**
 * @param {string} show the current view
 * @param {import('../../shared/table/table.js').View<unknown>[]} views
 */
const projectsTable = (show, views) =>
  dataTable({
    label: texts.projects,
    source: projects(),
    rows: projectsIn(show),
    key: project => project.projectId,
    href: onMap,
    views,
    sort: 'state',
    search: {
      label: texts.titleOrCategory,
      text: project =>
        `${project.title} ${project.secondTitle ?? ''} ${kindName(project.category)} ${project.owner ?? ''}`,
    },
    empty: { icon: 'pin', text: texts.noProjects, hint: texts.noNeeds },
    columns: [
      {
        name: 'title',
        label: texts.project,
        sortBy: titleOf,
        cell: project =>
          html`<span class="prose"
            >${titleOf(project)}<small
              >${[kindName(project.category), project.promise].filter(Boolean).join(' · ')}</small
            ></span
          >`,
      },
      {
        name: 'state',
        label: texts.state,
        sortBy: ({ state, dueOn = '' }) => `${STATES.indexOf(state)} ${dueOn}`,
        cell: chip,
      },
      { label: texts.progress, cell: project => html`<span class="prose">${progress(project)}</span>` },
      {
        name: 'owner',
        label: texts.owner,
        sortBy: project => project.owner ?? '',
        cell: project => (project.owner ? html`<span class="cut">${project.owner}</span>` : noValue),
      },
      {
        name: 'votes',
        label: texts.votes,
        isNumber: true,
        sortBy: project => project.wishes ?? 0,
        cell: project => (project.wishes ? formatCount(project.wishes) : noValue),
      },
      actionsColumn(buttons),
    ],
  });

export function plansPage() {
  rulebook();
  const { show = '' } = urlState();
  /** @type {(name: string, label: string) => import('../../shared/table/table.js').View<unknown>} */
  const view = (name, label) => ({ name, label, count: projectsIn(name)?.length ?? 0, isHot: name === 'needs' });
  const views = [
    view('', texts.all),
    view('needs', texts.needs),
    view('running', texts.states.project),
    view('completed', texts.states.satisfied),
    view('declined', texts.states.answered),
    { name: 'requests', label: texts.wishes, count: openWishes()?.length ?? 0, isHot: true },
  ];
  return html`<main>${show === 'requests' ? wishesTable(views) : projectsTable(show, views)}</main>`;
}
