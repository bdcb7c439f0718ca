city-service:
  listOutlets:
    public: what a neighbourhood has is no secret
  addOutlet:
    any: {operator: keeps the register of outlets, resident: says what nobody knows yet}
  getOutlet:
    public: what a neighbourhood has is no secret
  editOutlet:
    any: {operator: keeps the register of outlets}
  splitOutlet:
    any: {operator: keeps the register of outlets}
  reportSighting:
    any: {resident: says what they saw, operator: has sent an inspector}
  listOutletImports:
    any: {operator: keeps the register of outlets}
  importOutlets:
    any: {operator: keeps the register of outlets}
  getOutletImport:
    any: {operator: keeps the register of outlets}
  listOutletImportLines:
    any: {operator: keeps the register of outlets}
  decideOutletImportLine:
    any: {operator: keeps the register of outlets}
  getRulebook:
    public: by which rules a circle is judged is no secret
  editRulebook:
    any: {operator: answers for the rules}
  importPopulation:
    any: {operator: has the figures of the city}
  listSpaces:
    any: {operator: decides what opens there}
  addSpace:
    any: {operator: decides what opens there}
  importSpaces:
    any: {operator: decides what opens there}
  removeSpace:
    any: {operator: decides what opens there}
  getReach:
    public: says nothing of who asks
  getCoverage:
    any: {operator: plans what opens next}
  getCoverageHistory:
    any: {operator: plans what opens next}
  getGaps:
    any: {operator: plans what opens next}
  studySites:
    any: {operator: plans what opens next}
  getSiteStudy:
    any: {operator: plans what opens next}
  listProjects:
    public: what became of a need is told to everybody
  addNeed:
    any: {operator: plans what opens next}
  getProject:
    public: what became of a need is told to everybody
  stepProject:
    any: {operator: answers for the project}
  listWishes:
    public: wishes are told without who made them
  makeWish:
    own: {resident: wishes for themselves, agent: 'says it for the resident, who has agreed'}
  voteForWish:
    any: {resident: wishes for the same, agent: 'says it for the resident, who has agreed'}
  mergeWish:
    any: {operator: puts together what is the same}
  listSurveys:
    any: {resident: is asked, agent: 'asks for the resident, who has agreed', operator: sees what came of it}
  addSurvey:
    any: {operator: asks whether it helped}
  answerSurvey:
    any: {resident: is asked, agent: 'says it for the resident, who has agreed'}
  listCircles:
    public: a circle's page is for everybody
  getCircle:
    public: a circle's page is for everybody
  putCircle:
    any: {operator: draws the circles}
  getCircleTable:
    public: a circle's page is for everybody
  getResidentRecord:
    any: {service: gives residents all that is known of them}
