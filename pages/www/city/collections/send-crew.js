/// Makes the bins of a point due now, for example after a resident's complaint.
import { requestWithRetry } from '../../shared/api.js';
import { openFormDialog, runAction } from '../../shared/forms.js';
import { UserError } from '../../shared/i18n.js';
import { materialName } from '../../shared/materials.js';
import { nameOf } from '../../shared/names.js';
import { pointChoice } from '../points.js';
import { collectionDay } from '../stuck/bins.js';
import { dueBins } from './due-bins.js';
import { texts } from './texts.js';

export const sendCrew = () => runAction('read', openForm);

async function openForm() {
  const { points, options, find } = await pointChoice(point => [[point.pointId, nameOf(point)]]);
  options.unshift(['', '']);
  /** @param {import('../../shared/forms.js').FormValues} values */
  async function run({ pointId, material }) {
    const bins = points.get(pointId)?.bins?.filter(bin => material === '*' || bin.materialCode === material);
    if (!bins?.length) throw new UserError(texts.noSuchBin);
    for (const { binId } of bins) await requestWithRetry('POST', `/v1/bins/${binId}/send-crew`);
    await Promise.all([collectionDay().reload(), dueBins().reload()]);
  }
  openFormDialog({
    title: texts.sendCrew,
    fields: [
      {
        name: 'pointId',
        label: texts.point,
        kind: 'choice',
        options,
        find,
      },
      {
        name: 'material',
        label: texts.material,
        kind: 'choice',
        value: '*',
        options: [
          ['*', texts.allMaterials],
          ...(collectionDay().value?.materials ?? []).map(
            each => /** @type {const} */ ([each.materialCode, materialName(each)]),
          ),
        ],
      },
    ],
    button: texts.sendCrew,
    successText: texts.crewRequested,
    run,
  });
}
