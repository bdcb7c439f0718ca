/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  newStore: 'Esta loja aguarda confirmação',
  changedStore: 'Uma alteração aguarda confirmação',
  wasRefused: 'Esta loja foi recusada',
  reviewMeans: 'Verifique a morada e confira cada licença com o original ou o registo oficial.',
  proposedPlace: (address, lat, lng) => `Morada proposta: ${address} (${lat}, ${lng})`,
  anotherCompany: 'Para outra empresa, escolha Novo dono. Caso contrário, corrija o nome e o número um de cada vez.',
  confirm: 'Confirmar',
  confirmed: 'Confirmada',
  refuse: 'Recusar',
  refused: 'Recusada',
  reason: 'Motivo',
  reasonMeans: 'Visível para a loja',
  cloud: 'Plataforma do fabricante',
  cloudMeans:
    'A plataforma do fabricante comunica o stock e entrega as encomendas. A máquina só recebe encomendas enquanto a plataforma estiver ligada.',
  online: 'Ligada',
  neverOnline: 'Ainda não ligada',
  offlineSince: time => `Desligada desde ${time}`,
  createCredentials: 'Criar credenciais',
  credentialsMean: 'As credenciais só servem para esta máquina. Para as revogar, escolha Retirar em Quem tem acesso.',
  credentials: 'Credenciais para o fabricante',
  shownOnce: 'Envie-as já ao fabricante. O segredo só é mostrado uma vez.',
  copied: 'Já as copiei',

  trusted: 'Cadeia de confiança',
  notTrusted: 'Cada loja requer confirmação',
  trustMeans:
    'As lojas de uma cadeia de confiança, incluindo as pendentes, dispensam confirmação individual. As licenças não.',
  trust: 'Confiar nesta cadeia',
  distrust: 'Deixar de confiar',

  title: 'Licenças e limites de idade',
  intro:
    'Uma loja precisa da licença para vender um artigo destas categorias. O álcool e o tabaco exigem também a verificação da idade, mesmo onde não precisam de licença. As alterações aplicam-se logo a todos os artigos.',
  syntax:
    'Uma categoria por linha. Maiúsculas, acentos e o s do plural são ignorados. Um * no início ou no fim representa mais palavras: vinho* abrange «Vinho tinto», mas não «Copos de vinho».',
  whichLicences: 'Que licenças existem na sua cidade?',
  licenceFor: kind => `Licença: ${kind}`,
  ageRestricted: 'Só limite de idade',
  ageRestrictedMeans: 'Exigem a verificação da idade mas não licença, como facas ou lotaria',
  exceptions: 'Exceções',
  exceptionsMean: 'Estas não têm restrições, mesmo que uma linha acima lhes corresponda',
  badLine: (list, line) => `${list}: «${line}» tem de ter uma palavra, até 62 caracteres, e * só no início ou no fim.`,
};
