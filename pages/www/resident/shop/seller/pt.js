/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../../../shared/texts/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  seller: 'Vendido por',
  sellerAndLicences: 'Vendedor e licenças',
  registration: 'Registo comercial',
  licences: {
    food: 'Licença alimentar',
    fresh_food: 'Licença de frescos',
    medicine: 'Licença de medicamentos',
    tobacco: 'Licença de tabaco',
    alcohol: 'Licença de álcool',
    publications: 'Licença de publicações',
  },
  verified: 'Verificada',
  validUntil: day => `válida até ${day}`,
  allDay: 'Aberto 24 horas',
  machine: 'Máquina de venda. Pague antes e introduza o seu código na máquina.',
  vendingMachine: 'Máquina de venda',
  machineSteps: ['Escolha e pague aqui', 'Receba um código', 'Introduza-o na máquina'],
  machineEmpty: 'Esta máquina está esgotada',
  machineOff: 'Esta máquina não aceita encomendas agora',
  selfService: 'Self-service',
  closedToday: 'Fechado hoje',
  services: 'Serviços',
  capabilities: {
    breakfast: 'Pequeno-almoço',
    fresh: 'Frescos',
    medicine: 'Medicamentos',
    parcels: 'Recolha de encomendas',
    printing: 'Impressão',
    repairs: 'Reparações',
  },
  sendsParcels: 'Envio de encomendas',
  afterSales: 'Reembolsos',
  afterSalesHow: 'Comunique o problema na página da encomenda',
  rating: (average, count) => `${average} · ${many(count, 'avaliação', 'avaliações')}`,
  stars: count => many(count, 'estrela', 'estrelas'),
  noRatings: 'Ainda sem avaliações',
  reply: text => `Resposta da loja: ${text}`,
  storesNearby: 'Lojas próximas',
  searchStore: 'Pesquisar nesta loja',
  share: 'Partilhar',
  unknown: 'Não há nenhuma loja nesta ligação',
  otherStores: 'Ver outras lojas',
  tooFar: 'A sua morada fica fora da área de entrega desta loja.',
  pickupOnly: 'Só levantamento',
  nextDoor: promise => `Por perto: ${promise}`,
  popularHere: 'Mais vendidos aqui',
};
