/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  aboutNetworks:
    'Um servidor de rede, como o ChirpStack ou o The Things Stack, reencaminha as medições dos sensores de enchimento.',
  addNetwork: 'Nova rede',
  noNetworks: 'Ainda não há redes de sensores',
  preset: 'Servidor de rede',
  presets: {
    chirpstack: 'ChirpStack 4',
    things_stack: 'The Things Stack',
    custom: 'Outro JSON',
  },
  staleAfter: 'Validade de uma leitura (minutos)',
  staleHint: 'Use cerca do triplo do intervalo de envio dos sensores.',
  sensors: 'Sensores',
  sensorCount: count => `Sensores em contentores: ${count}`,

  enterInServer: 'Introduza estes dados no servidor de rede',
  shownOnce: 'Copie já o segredo. Só é mostrado uma vez.',
  url: 'URL',
  header: 'Nome do cabeçalho',
  secret: 'Valor do cabeçalho (o segredo)',
  secretHint: 'O valor do cabeçalho é o segredo. Se o perder, substitua-o.',
  steps: {
    chirpstack: 'Na aplicação, adicione uma integração HTTP com codificação JSON, este URL e o cabeçalho.',
    things_stack:
      'Adicione um webhook personalizado em JSON com este URL base e o cabeçalho. Ative “Uplink message” e deixe o caminho vazio.',
    custom: 'Envie cada mensagem em JSON para este URL, com o cabeçalho. Em Editar, indique onde estão os valores.',
  },
  aboutMqtt: 'A palavra-passe é o segredo. Publique com QoS 1 e substitua DEVICE pelo ID do sensor.',
  mqttOff: 'O MQTT está desligado. O administrador do servidor pode ligá-lo.',
  broker: 'Broker',
  userName: 'Nome de utilizador',
  topic: 'Tópico',

  aboutPointers:
    'Cada valor é lido pelo seu ponteiro JSON, como /object/distance. Deixe um ponteiro vazio para ignorar esse valor.',
  pointers: {
    deviceId: 'ID do sensor',
    time: 'Hora',
    distanceMillimetres: 'Distância (mm)',
    fillPercent: 'Enchimento (%)',
    temperatureCelsius: 'Temperatura (°C)',
    tilt: 'Inclinação',
    batteryPercent: 'Bateria (%)',
  },
  pointerWrong: 'Um ponteiro JSON começa por uma barra, como em /object/distance.',
  rotate: 'Substituir segredo',
  aboutRotating:
    'O segredo atual deixa logo de funcionar. As mensagens são rejeitadas até introduzir o novo no servidor de rede.',
  remove: 'Remover rede',
  aboutRemoving: count =>
    `O segredo deixa de funcionar e os sensores (${count}) são desligados dos contentores. Não é possível anular.`,
  removed: 'Removida',

  lastMessage: 'Última mensagem',
  noMessage: 'Ainda sem mensagens',
  showMessage: 'Mostrar a mensagem',
  outcomes: {
    stored: 'A leitura foi guardada.',
    stored_without_fill:
      'Guardada sem nível de enchimento. A distância falta ou está fora do contentor, ou o sensor está inclinado.',
    repeated: 'Esta leitura já estava guardada.',
    device_unknown: 'Veio de um dispositivo que não estava ligado a um contentor.',
    device_id_missing: 'Não tem ID de sensor. Verifique os ponteiros em Editar.',
    time_unreadable: 'Não foi possível ler a hora. Verifique os ponteiros em Editar.',
    nothing_measured: 'Não tem medições. Se se repetir, verifique o descodificador no servidor de rede e os ponteiros.',
    unreadable: 'Não é um objeto JSON.',
  },
  rejected: code => `Foi rejeitada (${code}).`,
  unknownDevices: 'Dispositivos desconhecidos',
  aboutUnknown: 'Enviaram dados, mas não estão ligados a um contentor.',
  reported: (count, time) => `Mensagens: ${count} · ${time}`,
  measured: distance => `Última distância: ${distance} mm`,

  connectSensor: 'Ligar um sensor',
  editSensor: 'Editar sensor',
  aboutConnecting:
    'O sensor substitui o dispositivo que o contentor tenha. Comunica o enchimento, mas não dá códigos nem crédito aos moradores.',
  connect: 'Ligar',
  connected: 'Ligado',
  bin: 'Contentor',
  network: 'Rede de sensores',
  externalId: 'ID do sensor',
  externalIdHint: 'Em LoRaWAN, os 16 caracteres do DevEUI.',
  externalIdWrong: 'Um ID de sensor só tem letras, algarismos, hífenes, dois pontos e sublinhados.',
  emptyDistance: 'Distância quando vazio (mm)',
  emptyHint: 'Do sensor ao fundo do contentor.',
  fullDistance: 'Distância quando cheio (mm)',
  distancesNeeded: 'Introduza as duas distâncias para calcular o enchimento.',
  networkFirst: 'Adicione primeiro uma rede de sensores.',
  binFirst: 'Não há contentores sem dispositivo. Adicione um ecoponto ou abra um para substituir um dispositivo.',
  sensor: id => `Sensor ${id}`,
  fillLevel: percent => `${percent}% cheio`,
  aboutRetiring: 'As mensagens do sensor deixam de ser guardadas para este contentor.',
};
