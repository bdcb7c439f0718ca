/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  outcome: 'Resultado',

  crewsPhoto: 'Fotografia da equipa',
  outcomes: {
    collected: 'Tudo recolhido',
    partly: 'Recolhido em parte',
    refused: 'Nada recolhido',
    no_access: 'Sem acesso',
  },
  weight: 'Peso (kg)',
  collectedOf: (name, booked) => `${name}: recolhidos, de ${booked}`,
  ifNothing: 'Se nada foi recolhido, porquê?',
  itemsRefused: 'A equipa recusou os objetos',
  extra: 'Artigo extra que não foi marcado',
  noExtra: 'Nenhum',
  extraCount: 'Número de artigos extra',
  conditions: { working: 'a funcionar', broken: 'avariado' },
  cash: 'Dinheiro recebido',
  cashHint: 'Deixe em branco se foi o valor a pagar à porta.',
  reason: 'Motivo',
  reasonHint: 'Fica guardado. Não inclua dados pessoais.',
  correct: 'Corrigir',
  correctReport: 'Corrigir o registo',
  correctMeans:
    'Indique o que aconteceu. O primeiro registo mantém-se. O residente recebe o que pagou a mais e não paga mais nada.',
  corrected: 'Registo corrigido',
  isWeightRight: weight => `São mesmo ${weight}?`,
  likelyWeight: (least, most) => `Aqui, o provável é entre ${least} e ${most} kg.`,
  changeWeight: 'Alterar o peso',
  weightIsRight: 'Sim, está certo',
  offRoad: 'Tirar de serviço',
  offRoadMeans:
    'Para uma avaria ou acidente. O turno termina já e as paragens passam para outras equipas. A carga fica no veículo.',
  isOffRoad: reason => `Fora de serviço: ${reason}`,
  resume: 'Retomar o turno',
  finished: 'Paragens concluídas',
  noneFinished: 'Ainda não há paragens concluídas.',
  plant: 'Descarrega em',
  estimated: weight => `cerca de ${weight}`,
  slip: 'Erro ao registar',
};
