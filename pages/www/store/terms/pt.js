/// European Portuguese. The keys are those of zh.js.
import { many } from '../../shared/words/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  licences: 'Licenças',
  kinds: { medicine: 'Medicamentos', alcohol: 'Álcool', tobacco: 'Tabaco', food: 'Alimentos', fresh_food: 'Frescos', publications: 'Publicações' },
  noLicences: 'Ainda sem licenças. A venda de medicamentos, álcool e tabaco exige licença.',
  addLicence: 'Adicionar licença',
  kind: 'Tipo de licença',
  number: 'Número da licença',
  validUntil: 'Válida até',
  noEnd: 'Deixe em branco se não caducar',
  until: day => `Válida até ${day}`,
  states: { confirmed: 'Confirmada', expired: 'Caducada', waiting: 'Por confirmar', removing: 'Remoção por confirmar', refused: 'Recusada' },
  edit: 'Editar',
  remove: 'Remover',
  withdraw: 'Retirar pedido',
  actionOn: (action, kind) => `${action}: ${kind}`,
  removeLicence: kind => `Remover a licença: ${kind}`,
  removeMeans: 'Os artigos que exigem esta licença deixam de ser vendidos.',
  submit: 'Enviar para confirmação',
  submitted: 'Enviado. Um operador vai verificar.',
  refusedBecause: reason => `O operador recusou: ${reason}`,
  dismiss: 'Fechar',
  decideFirst: 'Esta loja aguarda uma decisão. Confirme ou recuse antes de fazer outras alterações.',
  review: 'Analisar',

  services: 'Serviços',
  servicesMean: 'Os moradores podem procurar lojas com estes serviços.',
  capabilities: { breakfast: 'Pequeno-almoço', fresh: 'Frescos', medicine: 'Medicamentos', parcels: 'Ponto de envios', printing: 'Impressão', repairs: 'Reparações' },
  saveServices: 'Guardar serviços',

  area: 'Zona de entrega',
  byRadius: 'Por raio',
  byDrawing: 'Desenhar no mapa',
  radius: 'Raio (m)',
  areaMap: 'Mapa da loja e da zona de entrega',
  tapCorners: count => `Toque, por ordem, em pelo menos três vértices da zona. Tem ${many(count, 'vértice', 'vértices')}.`,
  undoCorner: 'Anular o último vértice',
  clearCorners: 'Recomeçar',
  saveArea: 'Guardar zona',
  badArea: 'O contorno não pode cruzar-se nem ter mais de 40 km de largura.',

  licenceNeeded: 'Licença exigida',
  noneNeeded: 'Nenhuma',
  byCategory: kind => `A categoria exige licença: ${kind}`,
  lacksLicence: kinds => `Fora de venda. Licença em falta: ${kinds}`,
  awaitsLicence: kinds => `Fora de venda. Licença por confirmar: ${kinds}`,
  expiredLicence: kinds => `Fora de venda. Licença caducada: ${kinds}`,
  lacksService: service => `Fora de venda. Serviço não prestado: ${service}`,
  counterOnly: 'Venda só ao balcão',
  blocked: count => `${many(count, 'artigo está', 'artigos estão')} fora de venda por falta de licença ou serviço.`,
  toLicences: 'Licenças e serviços',
};
