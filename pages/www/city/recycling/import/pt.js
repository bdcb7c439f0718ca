/// Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  importList: 'Importar uma lista',
  answers: {
    skip: 'Não importar',
    once: 'Têm um só conjunto de contentores',
    each: 'Têm um conjunto cada uma',
  },
  changes: (added, changed, unchanged) => `${added} novos, ${changed} alterados, ${unchanged} iguais`,
  newBins: (bins, sensors) => `${bins} contentores novos${sensors ? ` e ${sensors} sensores` : ''}. Nada é desativado.`,
  estimated: 'Os pesos e volumes em falta são estimados pelos nomes e pelas taxas. Pode editá-los depois.',
  importCount: {
    points: count => `Importar ${count} ${count === 1 ? 'ponto' : 'pontos'}`,
    items: count => `Importar ${count} ${count === 1 ? 'objeto' : 'objetos'}`,
  },
  columns: {
    points:
      'A lista precisa de coordenadas. Nome, número do ponto, material, quantidade, volume, frequência e sensor são opcionais.',
    items: 'A lista precisa de um nome e de uma taxa. Segundo nome, tamanho, peso e volume são opcionais.',
  },
  kilograms: number => `${number} kg`,
  litres: number => `${number} L`,
  map: 'Os pontos da lista',
  whichMaterials: 'Que contentores tem uma linha sem material?',
  whatIs: word => `O que é «${word}»?`,
  newMaterial: family => `Material novo, família ${family}`,
  howOften: text => `Que frequência é «${text}»?`,
  asMaterial: 'A do seu material',
  samePlace: 'Várias linhas no mesmo local',
  network: 'Rede dos sensores',
  withoutSensors: 'Importar sem sensores',
  isNew: 'Novo',
  load: (bins, perDay) =>
    `${bins} contentores · ${perDay ? `cerca de ${perDay} por dia útil` : 'sem frequência, só um sensor envia uma equipa'}`,
  volume: 'Litros, se não indicado',
  schedule: 'Frequência',
  noSchedule: 'Sem frequência',
  problems: {
    grid_unknown: 'As coordenadas não estão em nenhum sistema conhecido desta cidade. Exporte-as em WGS 84.',
    too_large: 'Uma importação aceita 20 000 linhas, 20 000 contentores ou 2000 objetos. Divida o ficheiro.',
  },
};
