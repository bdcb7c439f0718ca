recycling-service:
  registerPoint:
    any: {operator: manages recycling points}
  listPoints:
    public: to find a point nearby
  getPoint:
    public: to check fill levels
  editPoint:
    any: {operator: manages recycling points}
  retirePoint:
    any: {operator: manages recycling points}
  addBin:
    any: {operator: manages recycling points}
  editBin:
    any: {operator: manages recycling points}
  removeBin:
    any: {operator: manages recycling points}
  requestBinCollection:
    any: {operator: answers complaints}
  withdrawBinCollection:
    any: {operator: answers complaints}
  trustBinSensor:
    any: {operator: maintains the devices}
  putMaterial:
    any: {operator: decides what is collected and how often}
  deleteMaterial:
    any: {operator: decides what is collected and how often}
  listMaterials:
    public: to see what the city collects
  registerDevice:
    any: {operator: installs devices in bins}
  listPointDevices:
    any: {operator: maintains the devices}
  retireBinDevice:
    any: {operator: maintains the devices}
  getRecyclingServices:
    public: to see which services the city offers
  reportReadings:
    own: {device: is the device}
  getSigningKey:
    own: {device: is the device}
    any: {operator: installs the key on the device}
  createSensorNetwork:
    any: {operator: maintains the sensor networks}
  listSensorNetworks:
    any: {operator: maintains the sensor networks}
  getSensorNetwork:
    any: {operator: maintains the sensor networks}
  editSensorNetwork:
    any: {operator: maintains the sensor networks}
  removeSensorNetwork:
    any: {operator: maintains the sensor networks}
  rotateSensorNetworkSecret:
    any: {operator: maintains the sensor networks}
  receiveSensorUplink:
    public: a network server has no token; it sends its network's secret
  listRefusedTelemetry:
    any: {operator: maintains bridges and devices}
  listAlarms:
    any: {operator: responds to alarms}
  openDropOff:
    own: {resident: makes the drop-off}
  listDropOffsInProgress:
    own: {resident: makes the drop-off}
  getDropOff:
    own: {resident: makes the drop-off}
    any: {operator: 'helps at the bin; never sees the code'}
  cancelDropOff:
    own: {resident: makes the drop-off}
  enterCode:
    own: {device: is installed in the bin}
  weighIn:
    own: {device: is installed in the bin}
  listWeighIns:
    own: {resident: made the drop-off}
    any: {operator: reviews held weigh-ins}
  getWeighIn:
    own: {resident: made the drop-off}
    any: {operator: settles disputes about weights}
  correctWeighIn:
    any: {operator: settles disputes about weights}
  reviewWeighIn:
    any: {operator: reviews suspected fraud}
  getCredit:
    own: {resident: is the resident}
    any: {operator: settles disputes about credit}
  listCreditEntries:
    own: {resident: is the resident}
    any: {operator: settles disputes about credit}
  listUnderWay:
    any: {service: delays erasure until activities have ended}
  getResidentRecord:
    any: {service: builds the personal data export}
  putPickupItem:
    any: {operator: manages the pickup catalogue}
  getPickupItem:
    public: to see catalogue items and prices
  retirePickupItem:
    any: {operator: manages the pickup catalogue}
  listPickupItems:
    public: to see catalogue items and prices
  importRecyclingList:
    any: {operator: sets up points and the pickup catalogue}
  openPickupSlot:
    any: {operator: plans pickup capacity}
  listPickupSlots:
    public: to find a free slot
  openWeeklyPickupSlots:
    any: {operator: schedules the pickups}
  getPickupHolidays:
    any: {operator: plans the pickup slots}
  setPickupHolidays:
    any: {operator: plans the pickup slots}
  listHolidayPickups:
    any: {operator: plans the pickup slots, service: checks new holidays}
  editPickupSlot:
    any: {operator: schedules the pickups}
  closePickupSlot:
    any: {operator: closes slots when a crew is unavailable}
  cancelPickupSlots:
    any: {operator: cancels a day on which no crew can drive}
  quotePickup:
    public: to see the price before booking
  requestPickup:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
  listPickups:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support}
  getPickup:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support, service: writes the confirmation email}
  confirmPickup:
    own: {resident: pays; only the resident can spend their credit, agent: has a mandate from the resident; can only choose payment at the door}
  createPickupCheckout:
    own: {resident: pays}
  listPickupCheckouts:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support}
  amendPickup:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support}
  getPickupCancelTerms:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support}
  cancelPickup:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support}
  reportMissedPickup:
    own: {resident: owns the missed pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support}
  recordPickupOutcome:
    any: {operator: acts for a crew whose phone is not working}
  searchPickups:
    any: {operator: provides phone support}
  listSlotsForPickup:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support}
  listPickupChanges:
    own: {resident: owns the pickup, agent: has a mandate from the resident}
    any: {operator: provides phone support}
  rebookPickup:
    any: {operator: sends a crew again}
  previewPickupRefund:
    any: {operator: settles complaints}
  refundPickup:
    any: {operator: settles complaints}
  adjustPickup:
    any: {operator: settles what no rule covers}
  listPickupAdjustments:
    any: {operator: settles what no rule covers}
  correctPickupOutcome:
    any: {operator: corrects wrong reports}
  registerPlant:
    any: {operator: manages contracts with plants}
  listPlants:
    any: {crew: unloads there, plant: is a listed plant, operator: manages contracts with plants}
  getPlant:
    any: {crew: unloads there, plant: is a listed plant, operator: manages contracts with plants}
  editPlant:
    any: {operator: manages contracts with plants}
  retirePlant:
    any: {operator: manages contracts with plants}
  registerCrew:
    any: {operator: manages crews}
  getCrew:
    own: {crew: is the crew}
    any: {operator: manages crews}
  editCrew:
    any: {operator: manages crews}
  retireCrew:
    any: {operator: manages crews}
  listCrews:
    any: {operator: manages crews}
  startCrewShift:
    own: {crew: works the shift}
    any: {operator: acts for a crew whose phone is not working}
  endCrewShift:
    own: {crew: works the shift}
    any: {operator: acts for a crew whose phone is not working}
  suspendCrewShift:
    own: {crew: works the shift}
    any: {operator: takes a broken vehicle off the road}
  resumeCrewShift:
    own: {crew: works the shift}
    any: {operator: puts a crew back on the road}
  transferCrewLoad:
    any: {operator: sends another vehicle}
  listCrewDependents:
    any: {operator: manages crews}
  getCrewRoute:
    own: {crew: drives the route}
    any: {operator: monitors crews}
  unload:
    own: {crew: works the shift}
    any: {operator: acts for a crew whose phone is not working}
  listCollectionJobs:
    any: {operator: monitors collection jobs}
  getCollectionDay:
    any: {operator: monitors the day's collection}
  listDueBins:
    any: {operator: monitors the day's collection}
  listDayPoints:
    any: {operator: monitors the day's collection}
  closeBinProblem:
    any: {operator: acts on the crews' reports}
  planRoutes:
    any: {operator: plans routes}
  arriveAtStop:
    own: {crew: serves the stop}
    any: {operator: acts for a crew whose phone is not working}
  finishStop:
    own: {crew: serves the stop}
    any: {operator: acts for a crew whose phone is not working}
  listFinishedStops:
    own: {crew: served the stops}
    any: {operator: monitors crews}
  correctStop:
    own: {crew: served the stop}
    any: {operator: corrects wrong reports}
  getCertificate:
    own: {resident: tracks their own waste}
    any: {operator: is accountable for waste disposal}
  getCertificatePage:
    own: {resident: tracks their own waste}
    any: {operator: is accountable for waste disposal}
  listPlantEntries:
    own: {plant: received the waste}
    any: {operator: is accountable for waste disposal}
  getPlantBalance:
    own: {plant: received the waste}
    any: {operator: is accountable for waste disposal}
  recordHandOver:
    own: {plant: holds the stock}
    any: {operator: manages depots and assists plants}
  getCityFigures:
    everybody: the city is accountable to its residents
  getFiguresCsv:
    public: open data
  getPointsGeoJson:
    public: open data
  setPrice:
    any: {operator: sets the prices}
  setCurrentMaterialPrice:
    any: {operator: sets the prices}
  listPrices:
    public: to see material prices
  listRecyclingAccounts:
    any: {operator: makes the payouts and receives cash}
  getRecyclingAccount:
    own: {crew: is the party}
    any: {operator: makes the payouts and receives cash}
  getRecyclingAccountStatement:
    own: {crew: is the party}
    any: {operator: makes the payouts and receives cash}
  exportRecyclingAccountStatement:
    own: {crew: is the party}
    any: {operator: makes the payouts and receives cash}
  listRecyclingTransfers:
    own: {crew: is the party}
    any: {operator: makes the payouts and receives cash}
  reverseRecyclingTransfer:
    any: {operator: corrects what was recorded by mistake}
  recordRecyclingTransfer:
    any: {operator: makes the payouts and receives cash}
