city-service:
  listOutlets:
    public: outlets are public information
  addOutlet:
    any: {operator: maintains the outlet register, resident: reports an unlisted outlet, courier: reports an unlisted station}
  getOutlet:
    public: outlets are public information
  editOutlet:
    any: {operator: maintains the outlet register}
  splitOutlet:
    any: {operator: maintains the outlet register}
  reportSighting:
    any: {resident: reports a sighting, courier: reports on a station, operator: records an inspection}
  listOutletImports:
    any: {operator: maintains the outlet register}
  exportMapOutlets:
    any: {operator: maintains the outlet register}
  importOutlets:
    any: {operator: maintains the outlet register}
  getOutletImport:
    any: {operator: maintains the outlet register}
  listOutletImportLines:
    any: {operator: maintains the outlet register}
  decideOutletImportLine:
    any: {operator: maintains the outlet register}
  listHolidays:
    public: the holidays are public information
  setHolidays:
    any: {operator: runs the city}
  readHolidayCalendar:
    any: {operator: runs the city}
  getRulebook:
    public: the grading rules are public information
  editRulebook:
    any: {operator: is responsible for the rulebook}
  importPopulation:
    any: {operator: maintains the population data}
  listSpaces:
    any: {operator: manages vacant spaces}
  addSpace:
    any: {operator: manages vacant spaces}
  importSpaces:
    any: {operator: manages vacant spaces}
  removeSpace:
    any: {operator: manages vacant spaces}
  searchPlaces:
    public: guests choose an address before they log in
  lookUpPlaces:
    public: guests choose an address before they log in
  getAddressList:
    any: {operator: maintains the address list}
  clearAddressList:
    any: {operator: maintains the address list}
  importAddresses:
    any: {operator: maintains the address list}
  getReach:
    public: reveals nothing about the caller
  listWalks:
    public: reveals nothing about the caller
  getCoverage:
    any: {operator: plans new outlets}
  getCoverageHistory:
    any: {operator: plans new outlets}
  getGaps:
    any: {operator: plans new outlets}
  getPopulation:
    any: {operator: maintains the population data}
  estimatePopulation:
    any: {operator: maintains the population data}
  getGapSummary:
    any: {operator: plans new outlets}
  getHomes:
    any: {operator: plans new outlets}
  studySites:
    any: {operator: plans new outlets}
  getSiteStudy:
    any: {operator: plans new outlets}
  listProjects:
    public: project outcomes are public information
  addNeed:
    any: {operator: plans new outlets}
  getProject:
    public: project outcomes are public information
  stepProject:
    any: {operator: is responsible for the project}
  listWishes:
    public: wishes are returned without their authors
  makeWish:
    own: {resident: creates their own wish, agent: acts for the resident with their consent}
  voteForWish:
    any: {resident: supports the wish, agent: acts for the resident with their consent}
  mergeWish:
    any: {operator: merges duplicate wishes}
  removeWish:
    any: {operator: removes abusive or personal texts}
  listSurveys:
    any: {resident: is a survey participant, agent: acts for the resident with their consent, operator: reviews the results}
  addSurvey:
    any: {operator: measures satisfaction}
  answerSurvey:
    any: {resident: is a survey participant, agent: acts for the resident with their consent}
  listCircles:
    public: circle pages are public
  getCircle:
    public: circle pages are public
  putCircle:
    any: {operator: defines the circles}
  getCircleTable:
    public: circle pages are public
  getResidentRecord:
    any: {service: builds the personal data export}
