webhook-service:
  listEventTypes:
    any: {platform: the same for everybody, resident: the same for everybody, store: the same for everybody, chain: the same for everybody, fleet: the same for everybody, courier: the same for everybody, keeper: the same for everybody, crew: the same for everybody, operator: the same for everybody}
  listEvents:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: helps a party that missed something}
  getEvent:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: helps a party that missed something}
  createEndpoint:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: keeps the endpoints of the city}
  listEndpoints:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: sees where it goes out}
  getEndpoint:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: sees where it goes out}
  editEndpoint:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: keeps the endpoints of the city}
  deleteEndpoint:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: ends what does harm}
  pauseEndpoint:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: ends what does harm}
  resumeEndpoint:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: ends what does harm}
  rotateSecret:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: keeps the endpoints of the city}
  testEndpoint:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: keeps the endpoints of the city}
  resendEvents:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: helps a party that missed something}
  listDeliveryRecords:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: helps a party that missed something}
  getDeliveryRecord:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: helps a party that missed something}
  resendDelivery:
    own: {platform: acts for the party, resident: acts for the party, store: acts for the party, chain: acts for the party, fleet: acts for the party, courier: acts for the party, keeper: acts for the house, crew: is the crew}
    any: {operator: helps a party that missed something}
  getResidentRecord:
    any: {service: makes the file that residents get of themselves}
