/// The facility's phone number and its fair-use rules.
import { openFormDialog } from '../../shared/forms.js';
import { commonTexts } from '../../shared/i18n.js';
import { formatPhone } from '../../shared/phone.js';
import { html } from '../../shared/render.js';
import { isTool } from '../desk/shelf.js';
import { facilityState, refresh } from '../facility.js';
import { saveProfile } from '../facility-edit.js';
import { texts } from './texts.js';

function edit() {
  const { profile } = facilityState;
  const { phone, fairUse: { perWeek, coolDown, overdueBlocks } = {} } = profile ?? {};
  openFormDialog({
    title: texts.facility,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: [
      { name: 'phone', label: texts.phone, kind: 'tel', value: phone, isOptional: true },
      { name: 'perWeek', label: texts.perWeek, kind: 'number', value: perWeek, min: 1, max: 1000, isOptional: true },
      {
        name: 'noShows',
        label: texts.noShows,
        kind: 'number',
        value: coolDown?.noShows,
        min: 1,
        max: 100,
        isOptional: true,
      },
      {
        name: 'withinDays',
        label: texts.withinDays,
        kind: 'number',
        value: coolDown?.withinDays ?? 30,
        min: 1,
        max: 400,
      },
      { name: 'days', label: texts.days, kind: 'number', value: coolDown?.days ?? 7, min: 1, max: 400 },
      { name: 'overdueBlocks', label: texts.overdueBlocks, kind: 'tick', value: overdueBlocks },
    ],
    run: typed =>
      saveProfile(profile, {
        phone: typed.phone ?? '',
        fairUse: {
          perWeek: Number(typed.perWeek) || undefined,
          coolDown: typed.noShows
            ? { noShows: Number(typed.noShows), withinDays: Number(typed.withinDays), days: Number(typed.days) }
            : undefined,
          overdueBlocks: Boolean(typed.overdueBlocks),
        },
      }),
  });
}

function editLoans() {
  const { profile } = facilityState;
  const { loanDays, renewals = 1 } = profile?.loanDefaults ?? {};
  const hasTools = [...facilityState.resources.values()].some(isTool);
  /** @type {import('../../shared/forms.js').Field[]} */
  const fields = [
    {
      name: 'loanDays',
      label: texts.defaultLoanDays,
      kind: 'number',
      value: loanDays,
      min: 1,
      max: 180,
      isOptional: true,
    },
    { name: 'renewals', label: texts.renewals, kind: 'number', value: renewals, min: 0, max: 20 },
    { name: 'forAllTools', label: texts.forAllTools, kind: 'tick' },
  ];
  openFormDialog({
    title: texts.loans,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: fields.filter(({ name }) => hasTools || name !== 'forAllTools'),
    run: typed =>
      saveProfile(profile, {
        loanDefaults: {
          loanDays: Number(typed.loanDays),
          renewals: Number(typed.renewals),
          forAllTools: Boolean(typed.forAllTools),
        },
      }).then(refresh),
  });
}

function loansCard() {
  const defaults = facilityState.profile?.loanDefaults;
  return html`<section class="card" aria-labelledby="loan-period">
    <h2 id="loan-period">
      ${texts.loans}<small
        >${defaults ? texts.loanSummary(defaults.loanDays, defaults.renewals ?? 0) : texts.byTheHour}</small
      >
    </h2>
    <button @click=${editLoans}>${texts.setLoans}</button>
  </section>`;
}

/** The page must render `dialogView`. */
export function facilityRulesCard() {
  const phone = facilityState.profile?.phone;
  return html`${loansCard()}
    <section class="card" aria-labelledby="fair-use">
      <h2 id="fair-use">${texts.facility}<small>${phone ? formatPhone(phone) : texts.noPhone}</small></h2>
      <button @click=${edit}>${texts.change}</button>
    </section>`;
}
