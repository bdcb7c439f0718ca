/// The city's materials, with their densities and schedules.
import { requestWithRetry } from '../../../shared/api.js';
import { openFormDialog } from '../../../shared/forms.js';
import { commonTexts } from '../../../shared/i18n.js';
import { FAMILIES, familyName, materialName, scheduleText } from '../../../shared/materials.js';
import { html, nothing } from '../../../shared/render.js';
import { dataTable, formatCount, noValue, stateChip } from '../../../shared/table/table.js';
import { navigate, urlState } from '../../../shared/url-state.js';
import { materials } from '../../lists.js';
import { editedPoints } from '../../points.js';
import { actionsColumn, addButton, introduction, linkTo, nameFields, rowButton } from '../parts.js';
import { texts as recyclingTexts } from '../texts.js';
import { scheduleField, scheduleIn } from './schedule-field.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').CityMaterial} Material */
/** @typedef {import('../../../shared/forms.js').Field} Field */

const MAX_CODE_LENGTH = 36;

/** @param {Material} material */
const isStandard = ({ code, material }) => code === material;

/**
 * Makes a code that no material has from the Latin letters of the names, or else from the family.
 * @param {import('../../../shared/forms.js').FormValues} values
 */
function newCode({ name, secondName, material }) {
  const [stem = material] = [name, secondName]
    .map(text => (text ?? '').normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase())
    .flatMap(text => /[a-z].*[a-z0-9]/.exec(text) ?? [])
    .map(text => text.replace(/[^a-z0-9]+/g, '_').slice(0, MAX_CODE_LENGTH));
  const taken = (materials().value ?? []).map(each => each.code);
  let code = stem;
  for (let number = 2; taken.includes(code); number++) code = `${stem}_${number}`;
  return code;
}

/**
 * @param {Material} [material]
 * @returns {Field[]}
 */
function fields(material) {
  const isFixed = Boolean(material && isStandard(material));
  /** @type {Field} */
  const family = {
    name: 'material',
    label: texts.family,
    hint: texts.familyHint,
    kind: 'choice',
    value: material?.material,
    options: [['', ''], ...FAMILIES.map(each => /** @type {const} */ ([each, familyName(each)]))],
  };
  return [
    ...nameFields({ name: '', ...material }).map((field, index) =>
      isFixed && !index ? { ...field, hint: texts.nameHint, isOptional: true } : field,
    ),
    ...(isFixed ? [] : [family]),
    scheduleField(material?.schedule, scheduleText(), texts.scheduleHint),
    {
      name: 'density',
      label: texts.density,
      hint: texts.densityHint,
      kind: 'number',
      min: 1,
      max: 1500,
      value: material?.gramsPerLitre,
      isOptional: true,
    },
  ];
}

/** @param {Material} [material] */
function materialForm(material) {
  let code = material?.code;
  openFormDialog({
    title: material ? recyclingTexts.actionOn(texts.edit, materialName(material)) : texts.addMaterial,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: fields(material),
    async run(values) {
      code ??= newCode(values);
      await requestWithRetry('PUT', `/v1/materials/${code}`, {
        material: values.material ?? material?.material,
        name: values.name,
        secondName: values.secondName ?? material?.secondName,
        gramsPerLitre: Number(values.density) || undefined,
        schedule: scheduleIn(values),
      });
      await Promise.all([materials().reload(), editedPoints.reload()]);
    },
  });
}

/** @param {Material} material */
const confirmRemoval = material =>
  openFormDialog({
    title: recyclingTexts.actionOn(texts.remove, materialName(material)),
    text: () => html`<p>${texts.removeMaterial}</p>`,
    button: texts.remove,
    isDestructive: true,
    successText: texts.removed,
    run: () => requestWithRetry('DELETE', `/v1/materials/${material.code}`).then(materials().reload),
  });

/** @param {Material} material */
function scheduleCell({ schedule, bins }) {
  if (schedule) return scheduleText(schedule);
  return bins ? html`${stateChip(scheduleText(), 'off')}<small>${texts.onlyOnCall}</small>` : noValue;
}

/** A link from Needs attention names the material whose form opens. */
function openLinkedForm() {
  const linked = materials().value?.find(each => each.code === urlState().id);
  if (!linked) return;
  navigate(linkTo('materials'), true);
  materialForm(linked);
}

export function materialsSection() {
  const all = materials().value;
  if (urlState().id) queueMicrotask(openLinkedForm);
  return html`${introduction(texts.aboutMaterials, all ? addButton(texts.addMaterial, () => materialForm()) : '')}
  ${dataTable({
    label: texts.materials,
    source: materials(),
    rows: all && [...all].sort((one, other) => Number(!one.bins) - Number(!other.bins)),
    key: material => material.code,
    isPlain: true,
    columns: [
      {
        label: texts.material,
        cell: material =>
          html`<b>${materialName(material)}</b
            >${material.name ? html`<small>${familyName(material.material)}</small>` : nothing}`,
      },
      { label: texts.schedule, cell: scheduleCell },
      { label: texts.bins, isNumber: true, cell: material => formatCount(material.bins) },
      { label: texts.density, isNumber: true, cell: material => formatCount(material.gramsPerLitre) },
      actionsColumn((/** @type {Material} */ material) => [
        material.bins || isStandard(material)
          ? nothing
          : rowButton(texts.remove, materialName(material), () => confirmRemoval(material)),
        rowButton(texts.edit, materialName(material), () => materialForm(material)),
      ]),
    ],
  })}`;
}
