/// English texts. The keys match those of zh.js.
/** @type {typeof import('./zh.js').default} */
export default {
  aboutNetworks:
    'A network server, such as ChirpStack or The Things Stack, forwards what your fill-level sensors measure.',
  addNetwork: 'New network',
  noNetworks: 'No sensor networks yet',
  preset: 'Network server',
  presets: {
    chirpstack: 'ChirpStack 4',
    things_stack: 'The Things Stack',
    custom: 'Other JSON',
  },
  staleAfter: 'A reading is valid for (minutes)',
  staleHint: 'Use about three times the sensors’ reporting interval.',
  sensors: 'Sensors',
  sensorCount: count => `Sensors in bins: ${count}`,

  enterInServer: 'Enter these in the network server',
  shownOnce: 'Copy the secret now. It is shown only once.',
  url: 'URL',
  header: 'Header name',
  secret: 'Header value (the secret)',
  secretHint: 'The header’s value is the secret. If it is lost, rotate it.',
  steps: {
    chirpstack: 'In the application, add an HTTP integration with JSON encoding, this URL and the header.',
    things_stack:
      'Add a custom webhook in JSON with this base URL and the header. Enable “Uplink message” and leave its path empty.',
    custom: 'Post each message as JSON to this URL, with the header. Choose Edit to set where its values are.',
  },
  aboutMqtt: 'The password is the secret. Publish with QoS 1, and replace DEVICE with the sensor’s ID.',
  mqttOff: 'MQTT is off. The server’s administrator can turn it on.',
  broker: 'Broker',
  userName: 'User name',
  topic: 'Topic',

  aboutPointers:
    'Each value is found by its JSON pointer, such as /object/distance. Leave a pointer empty to ignore that value.',
  pointers: {
    deviceId: 'Sensor ID',
    time: 'Time',
    distanceMillimetres: 'Distance (mm)',
    fillPercent: 'Fill level (%)',
    temperatureCelsius: 'Temperature (°C)',
    tilt: 'Tilt',
    batteryPercent: 'Battery (%)',
  },
  pointerWrong: 'A JSON pointer starts with a slash, as in /object/distance.',
  rotate: 'Rotate secret',
  aboutRotating:
    'The current secret stops working at once. Messages are rejected until you enter the new one in the network server.',
  remove: 'Remove network',
  aboutRemoving: count =>
    `Its secret stops working, and its sensors (${count}) are disconnected from their bins. This cannot be undone.`,
  removed: 'Removed',

  lastMessage: 'Last message',
  noMessage: 'No message yet',
  showMessage: 'Show the message',
  outcomes: {
    stored: 'The reading was stored.',
    stored_without_fill:
      'Stored without a fill level. The distance is missing or outside the bin, or the sensor is tilted.',
    repeated: 'This reading was already stored.',
    device_unknown: 'It came from a device that was not connected to a bin.',
    device_id_missing: 'It has no sensor ID. Choose Edit and check the pointers.',
    time_unreadable: 'Its time cannot be read. Choose Edit and check the pointers.',
    nothing_measured:
      'It has no measurements. If this repeats, check the decoder in the network server and the pointers.',
    unreadable: 'It is not a JSON object.',
  },
  rejected: code => `It was rejected (${code}).`,
  unknownDevices: 'Unknown devices',
  aboutUnknown: 'They have reported, but are not connected to a bin.',
  reported: (count, time) => `Messages: ${count} · ${time}`,
  measured: distance => `Last distance: ${distance} mm`,

  connectSensor: 'Connect a sensor',
  editSensor: 'Edit sensor',
  aboutConnecting:
    'The sensor replaces any device that the bin has. It reports the fill level, but gives residents no codes and no credit.',
  connect: 'Connect',
  connected: 'Connected',
  bin: 'Bin',
  network: 'Sensor network',
  externalId: 'Sensor ID',
  externalIdHint: 'For LoRaWAN, the 16 characters of the DevEUI.',
  externalIdWrong: 'A sensor ID has only letters, digits, hyphens, colons and underscores.',
  emptyDistance: 'Distance when empty (mm)',
  emptyHint: 'From the sensor to the bottom of the bin.',
  fullDistance: 'Distance when full (mm)',
  distancesNeeded: 'Enter both distances, so that the fill level can be calculated.',
  networkFirst: 'Add a sensor network first.',
  binFirst: 'No bin is without a device. Add a recycling point, or open one to replace a device.',
  sensor: id => `Sensor ${id}`,
  fillLevel: percent => `${percent}% full`,
  aboutRetiring: 'The sensor’s messages are no longer stored for this bin.',
};
