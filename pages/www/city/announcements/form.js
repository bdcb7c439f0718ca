/// The dialog in which the operator writes or edits an announcement.
import { now, requestJson, requestWithRetry } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { openFormDialog } from '../../shared/forms.js';
import { addDays, language, localDate, localTime, startOfDay, UserError } from '../../shared/i18n.js';
import { html, nothing } from '../../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../../../target/types/webhook-service').components['schemas']['Announcement']} Announcement */
/** @typedef {Announcement['channels']} Channels */
/** @typedef {import('../../shared/forms.js').Field} Field */
/** @typedef {import('../../shared/forms.js').FormValues} FormValues */

const AUDIENCES = /** @type {const} */ (['resident', 'store', 'courier', 'keeper', 'crew']);
const DEFAULT_DAYS = 7;

/** @param {string} code */
const languageName = code => new Intl.DisplayNames(language, { type: 'language' }).of(code) ?? code;

/**
 * Returns the moment of a day and time in the city's zone.
 * @param {string} day
 * @param {string} time
 */
function instantOf(day, time) {
  const wanted = Date.parse(`${day}T${time}Z`);
  const guess = startOfDay(day) + wanted - Date.parse(`${day}T00:00Z`);
  // The guess is an hour off if the clocks change earlier on that day.
  return new Date(guess + wanted - Date.parse(`${localDate(guess)}T${localTime(guess)}Z`)).toISOString();
}

/**
 * @param {string[]} languages
 * @param {Channels} channels
 * @param {number} [emailsPerDay]
 * @param {Announcement} [edited]
 * @returns {Field[]}
 */
function fields(languages, channels, emailsPerDay, edited) {
  const hints = { push: '', wechat: texts.weChatRule, email: emailsPerDay && texts.emailLimit(emailsPerDay) };
  const start = edited?.startsAt ?? now();
  const isOptional = languages.length > 1;
  return [
    ...languages.flatMap((code, index) => {
      const { title, text } = edited?.texts.find(each => each.language === code) ?? {};
      const name = languageName(code);
      const hint = index === 1 ? texts.fallback : undefined;
      return /** @type {Field[]} */ ([
        { name: `title-${code}`, label: texts.titleIn(name), value: title, max: 80, isOptional, hint },
        { name: `text-${code}`, label: texts.textIn(name), kind: 'long', value: text, max: 1000, isOptional },
      ]);
    }),
    ...AUDIENCES.map(
      name =>
        /** @type {Field} */ ({
          name,
          label: texts.showTo(texts.audiences[name]),
          kind: 'tick',
          value: edited ? edited.audiences.includes(name) : name === 'resident',
        }),
    ),
    { name: 'startDay', label: texts.startDay, kind: 'date', value: localDate(start) },
    { name: 'startTime', label: texts.startTime, kind: 'time', value: localTime(start) },
    {
      name: 'endDay',
      label: texts.endDay,
      kind: 'date',
      value: edited ? localDate(edited.endsAt) : addDays(localDate(start), DEFAULT_DAYS),
    },
    { name: 'endTime', label: texts.endTime, kind: 'time', value: edited ? localTime(edited.endsAt) : '23:59' },
    ...channels.map(
      (name, index) =>
        /** @type {Field} */ ({
          name,
          label: texts.sendBy(texts.channels[name]),
          kind: 'tick',
          value: edited?.channels.includes(name),
          hint: [index === 0 && texts.sendMeans, hints[name]].filter(Boolean).join(' · '),
        }),
    ),
    ...(channels.includes('wechat')
      ? [/** @type {Field} */ ({ name: 'emergency', label: texts.emergency, kind: 'tick', value: edited?.emergency })]
      : []),
  ];
}

/**
 * @param {FormValues} values
 * @param {string[]} languages
 * @param {Channels} channels
 */
function bodyOf(values, languages, channels) {
  // Word processors paste page and line breaks as control characters.
  const plain = (text = '', replacement = ' ') => text.replace(/\r\n|\p{Cc}/gu, replacement);
  const written = languages
    .map(code => ({ language: code, title: plain(values[`title-${code}`]), text: plain(values[`text-${code}`], '\n') }))
    .filter(({ title, text }) => title || text);
  const incomplete = written.find(({ title, text }) => !title || !text);
  const audiences = AUDIENCES.filter(name => values[name]);
  if (incomplete) throw new UserError(texts.incomplete(languageName(incomplete.language)));
  if (!written.length) throw new UserError(texts.needsText);
  if (!audiences.length) throw new UserError(texts.needsAudience);
  if (values.wechat && !values.emergency) throw new UserError(texts.needsEmergency);
  const { startDay = '', startTime = '', endDay = '', endTime = '' } = values;
  return {
    audiences,
    channels: channels.filter(name => values[name]),
    texts: written,
    emergency: Boolean(values.emergency),
    startsAt: instantOf(startDay, startTime),
    endsAt: instantOf(endDay, endTime),
  };
}

/**
 * @param {Channels} channels those on which the city can send announcements
 * @param {{value: {emailsPerDay?: number} | null, reload: () => unknown}} list
 * @param {Announcement} [edited]
 */
export function openAnnouncementForm(channels, { value, reload }, edited) {
  const languages = [...new Set([...city.languages, ...(edited?.texts.map(each => each.language) ?? [])])];
  openFormDialog({
    title: edited ? texts.editTitle : texts.create,
    text: () => (edited ? html`<p class="soft">${texts.editMeans}</p>` : nothing),
    fields: fields(languages, channels, value?.emailsPerDay, edited),
    button: texts.publish,
    successText: texts.published,
    async run(values) {
      const body = bodyOf(values, languages, channels);
      await (
        edited
          ? requestJson('PUT', `/v1/announcements/${edited.announcementId}`, { body, match: `"${edited.version}"` })
          : requestWithRetry('POST', '/v1/announcements', body)
      ).finally(reload);
    },
  });
}
