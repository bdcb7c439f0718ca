/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../../shared/texts/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  tabs: { home: 'Início', orders: 'Compras', codes: 'Códigos', me: 'Perfil' },
  tomorrow: 'Amanhã',
  minutesLong: count => `${count} min`,
  hoursLong: count => `${count.toLocaleString('pt-PT')} h`,
  dayAtTime: (day, time) => `${day} às ${time}`,
  daysLong: count => many(count, 'dia', 'dias'),
  walk: minutes => `${minutes} min a pé`,
  older: 'Ver mais',
  lost: 'A restabelecer a ligação. A mostrar os últimos dados.',
  nearMe: 'Usar a minha localização',
  whereAreYou: 'Permita a localização para ordenar por distância',
  noPlace: 'Sem localização: ordenado por nome.',

  listen: 'Ler em voz alta',
  silence: 'Parar de ler',

  photo: 'Tirar foto',
  photoNumber: number => `Foto ${number}`,
  removePhoto: number => `Remover foto ${number}`,
  sendingPhoto: 'A enviar a foto',

  actingFor: name => `Em nome de ${name}`,
  receipt: 'Recibo',
  another: 'Mudar',
};
