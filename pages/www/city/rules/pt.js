/// European Portuguese. The keys are those of zh.js.
import { many } from '../../shared/words/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: (name, version) => `${name}, versão ${version}`,
  means: 'Os estabelecimentos que um bairro deve ter, a que distância, e o que cada nível exige. As alterações aplicam-se de imediato; as versões anteriores mantêm-se.',
  tiers: { basic: 'Essenciais', quality: 'Complementares' },
  kind: (minutes, aliases) => `${minutes} min a pé · ${many(aliases, 'designação', 'designações')} nos cadastros`,
  newKind: 'Adicionar tipo',
  code: 'Código',
  codeHint: 'Minúsculas, dígitos e _; não pode ser alterado',
  nameChinese: 'Nome em chinês',
  nameEnglish: 'Nome em inglês',
  tier: 'Grupo',
  minutes: 'Minutos a pé',
  aliases: 'Designações nos cadastros',
  aliasesHint: 'Uma por linha',
  isThis: what => `Na plataforma, equivale a: ${what}`,
  providers: { store: 'qualquer loja', breakfast: 'pequeno-almoço', fresh: 'frescos', medicine: 'medicamentos', parcels: 'ponto de envios', printing: 'impressão', repairs: 'reparações', room: 'sala partilhada', tool: 'ferramenta partilhada', recycling_point: 'ecoponto' },
  remove: 'Remover',
  removeMeans: 'Deixa de contar. Os estabelecimentos mantêm-se.',
  edit: 'Alterar',
  grades: 'Níveis, por ordem crescente',
  grade: (basics, quality) => `Pelo menos ${many(basics, 'essencial', 'essenciais')} e ${many(quality, 'complementar', 'complementares')}`,
  newGrade: 'Adicionar nível',
  basicAtLeast: 'Mínimo de essenciais',
  qualityAtLeast: 'Mínimo de complementares',
  figures: 'Outros parâmetros',
  groups: { walking: 'Velocidade a pé', liveness: 'Atividade dos estabelecimentos', surveys: 'Inquéritos', targets: 'Metas', weights: 'Onde abrir' },
  numbers: { metresPerSecond: 'Metros por segundo', elderMetresPerSecond: 'Idosos, metros por segundo', halfLifeDays: 'Dias até um sinal valer metade', aliveFrom: 'Ativo, a partir desta confiança', checkFrom: 'Talvez encerrado, abaixo desta confiança', registered: 'Confiança num cadastro, 0 a 1', seen: 'Confiança num morador, 0 a 1', graceDays: 'Dias de tolerância após a reabertura prevista', stopDays: 'Dias por semana para uma paragem contar', askAfterDays: 'Dias entre a abertura e o inquérito', openDays: 'Dias para responder', answersAtLeast: 'Mínimo de respostas', satisfiedPercent: 'Satisfação mínima (%)', samplePercent: 'Vizinhos inquiridos (%)', ordersShare: 'Peso dos pedidos falhados, 0 a 1', reachedPercent: 'População coberta (%)', chainPercent: 'Cadeias (%)', squareMetresPer100Households: 'Área por 100 agregados (m²)', peoplePerHousehold: 'Pessoas por agregado', unknownPercent: 'População sem dados que impede o nível (%)' },
  file: 'Ficheiro de regras',
  fileMeans: 'Transfira-o, edite-o e volte a carregá-lo. Também pode usar o de outra cidade.',
  download: 'Transferir',
  upload: 'Carregar ficheiro',
  notRules: 'Este ficheiro não contém regras.',
  sources: 'Fontes',
  mistakes: {
    category_twice: 'Há um tipo repetido.',
    grade_twice: 'Há um nível repetido.',
    grade_too_high: 'Um nível exige mais tipos do que os existentes. Reduza primeiro a exigência.',
    grades_out_of_order: 'Um nível superior não pode exigir menos do que um inferior.',
    target_unknown: 'Uma meta refere um tipo que não consta da lista.',
    doubtful_before_checked: 'O limiar de «Talvez encerrado» tem de ser inferior ao de «Ativo».',
    area_reversed: 'Os limites norte e sul, ou este e oeste, da cidade estão trocados.',
  },
};
