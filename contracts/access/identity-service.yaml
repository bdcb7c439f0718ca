identity-service:
  sendCode:
    public: whoever signs up or forgot a password has no token
  signUp:
    public: the code that was sent is the permission
  resetPassword:
    public: the code that was sent is the permission
  createResident:
    own: {platform: registers them for itself}
  getResidentRecord:
    any: {service: puts together what a resident asks for}
  createMandate:
    own: {platform: asks for itself, agent: asks for itself}
  listMandates:
    own: {platform: is the holder, agent: is the holder, resident: is the resident}
    any: {operator: answers for who acts for whom, service: shows a resident's things to those who may}
  getMandate:
    own: {platform: is the holder, agent: is the holder, resident: is the resident}
    any: {operator: answers for who acts for whom, service: shows a resident's things to those who may, keeper: reads who asks before the resident agrees at the counter}
  confirmMandate:
    own: {platform: has the code, agent: has the code, resident: is the resident}
    any: {operator: has the resident before them, keeper: has the resident before them}
  endMandate:
    own: {platform: is the holder, agent: is the holder, resident: is the resident}
    any: {operator: ends what is misused}
  listEndedTokens:
    public: the gateway has no token; ids only, and not open to the outside
  createOrganisation:
    any: {operator: 'lets platforms, chains and fleets in'}
  listOrganisations:
    own: {platform: is the organisation, chain: is the organisation, fleet: is the organisation}
    any: {operator: keeps the organisations}
  getOrganisation:
    own: {platform: is the organisation, chain: is the organisation, fleet: is the organisation}
    any: {operator: keeps the organisations}
  editOrganisation:
    any: {operator: decides which parties an organisation may give}
  createClient:
    own: {platform: of its organisation and party, chain: of its organisation and parties, fleet: of its organisation and parties}
    any: {operator: makes clients for whoever is new}
  listClients:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: closes what is misused}
  getClient:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: closes what is misused}
  editClient:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: closes what is misused}
  rotateClientSecret:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: helps whoever lost a secret}
  createUser:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: makes users for whoever is new}
  listUsers:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: closes what is misused}
  getUser:
    own: {self: is the user, platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: closes what is misused}
  editUser:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: closes what is misused}
  setPassword:
    own: {self: is the user and knows the current one, platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: lets in again whoever forgot it}
  endSignIns:
    own: {self: is the user, platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: closes what is misused}
  endSignIn:
    own: {self: is the user}
  createMembership:
    own: {platform: its own client or user and a role that it gives, chain: its own client or user and a role that it gives, fleet: its own client or user and a role that it gives}
    any: {operator: gives every role}
  listMemberships:
    own: {platform: of its clients and users, chain: of its clients and users, fleet: of its clients and users}
    any: {operator: sees who may do what}
  endMembership:
    own: {platform: that it could have given, chain: that it could have given, fleet: that it could have given}
    any: {operator: takes every role}
  createInvitation:
    own: {platform: for a role and party that it may give, chain: for a role and party that it may give, fleet: for a role and party that it may give}
    any: {operator: gives every role}
  listInvitations:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: sees which links are open}
  revokeInvitation:
    own: {platform: of its organisation, chain: of its organisation, fleet: of its organisation}
    any: {operator: revokes links that went astray}
  createApplication:
    own: {self: applies in their own name}
  listApplications:
    own: {self: is the applicant}
    any: {operator: reviews applications}
  withdrawApplication:
    own: {self: is the applicant}
  confirmApplication:
    any: {operator: admits stores and couriers}
  refuseApplication:
    any: {operator: admits stores and couriers}
  getMessageChannels:
    everybody: the public sign-up page shows the same
  sendTestMessage:
    any: {operator: checks the configuration}
  getHelpContact:
    public: the number is shown to visitors
  setHelpContact:
    any: {operator: runs the city}
  listHelpContactChanges:
    any: {operator: reads the audit log}
