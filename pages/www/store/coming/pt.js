/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../../shared/texts/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  explains: 'Os artigos estão reservados. Cada encomenda toca à hora de preparar e recebe então o seu número.',
  decline: 'Recusar',
  declineMeans: 'A encomenda segue para outra loja. Se não houver, termina sem custos.',
  declined: 'Encomenda recusada',
  none: 'Sem encomendas agendadas',
  day: 'Dia',
  orders: count => many(count, 'encomenda', 'encomendas'),
  fulfilments: { delivery: 'Entrega', pickup: 'Levantamento' },
  ringsAt: time => `toca às ${time}`,
  round: 'Compra coletiva',
  sheet: 'Folha de preparação',
  needed: 'Necessário nesse dia',
  inStock: amount => `${amount} em stock`,
  short: amount => `${amount} em falta`,
  shortage:
    'Há artigos em falta. Reponha-os ou conte-os antes da preparação, ou as encomendas serão reduzidas, reatribuídas ou canceladas.',
  toItems: 'Contar artigos',
  print: 'Imprimir a lista',
  affected: count => `${many(count, 'encomenda fica', 'encomendas ficam')} fora do novo horário`,
  affectedMeans:
    'Se guardar, passam para outra loja ou são canceladas sem custos. As suas compras coletivas são canceladas.',
  saveAndCancel: 'Guardar e cancelá-las',
  byPlace: 'Compras em grupo por local',
};
