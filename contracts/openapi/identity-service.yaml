openapi: 3.1.0
info:
  title: Yike identity-service
  version: 1.0.0
  summary: Accounts, clients, and the roles and parties that their tokens carry.
  description: |
    Organisations (platforms, chains, fleets), the clients and users that act for them, and their memberships.

    Tokens follow standard OpenID Connect: `POST /oauth2/token` (client credentials, authorization code with PKCE, refresh token),
    `GET /oauth2/authorize`, `GET /oauth2/jwks`, `GET /.well-known/openid-configuration`, `GET /userinfo`. A token carries
    `sub` (the client's or the user's id), `client_id`, `roles`, `parties` and `aud: [yike]`, based on the memberships when
    it is issued. A token lasts 15 minutes. Removing a membership revokes the tokens of its client or user.

    An operator has full access. A caller with role `platform`, `chain` or `fleet` **owns** the organisation of that kind
    among its parties: it sees and edits that organisation's clients, users and memberships, and may assign them its
    own party and the organisation's additional `parties`, with the roles allowed for that kind of organisation:

    | organisation | roles it may assign |
    |---|---|
    | platform | `platform`, `resident`, `device` |
    | chain | `chain`, `store`, `device` |
    | fleet | `fleet`, `courier`, `device` |

    A chain's stores, a fleet's couriers and a platform's residents become its parties when it registers them. Only an operator can
    assign `agent`.

    Acting on behalf of a resident requires the resident's **mandate**. A platform must request one for residents that it did not register, and an agent (phone
    desk, neighbourhood helper) for every resident.

    Other requests get 403 (the caller may not assign the role or party) or 404 (the resource belongs to someone else).
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: SignUp
    description: Resident sign-up and password reset.
  - name: Residents
    description: Residents registered by a platform, and their personal data.
  - name: ResidentContacts
    description: The phone number and email address of a resident.
  - name: DeskVerifications
    description: Residents whom staff have verified in person.
  - name: ResidentLookups
    description: The identity of a resident as an operator sees it, and the audit log of these reads.
  - name: Mandates
    description: Permissions to act on behalf of a resident.
  - name: Tokens
    description: Tokens revoked before they expire.
  - name: Organisations
    description: Platforms, chains and fleets.
  - name: Clients
    description: Programs that request tokens, such as POS systems, fleet systems, courier apps, devices and services.
  - name: Users
    description: People who log in.
  - name: Memberships
    description: The roles and parties of clients and users.
  - name: Invitations
    description: One-time links that give a person a login and a role.
  - name: PasswordLinks
    description: One-time links for an operator who is locked out.
  - name: Applications
    description: Shop owners and couriers apply, and an operator decides.
  - name: MessageChannels
    description: How verification codes are sent.
  - name: OwnAccount
    description: The logged-in user's WeChat link and message language.
  - name: StaffEmail
    description: The address at which a member of staff gets notifications and can reset the password.
  - name: PartyReach
    description: How services can notify the people of a party.
  - name: Branding
    description: The city's name, logo and colour, and the organisation and people that operate it.
  - name: LanguageFiles
    description: The operator's translations, and changes to the built-in texts.
  - name: LegalDocuments
    description: The city's terms and privacy notice, and their acceptance.
  - name: HelpContact
    description: The city's help phone.
paths:
  /v1/codes:
    post:
      tags: [SignUp]
      operationId: sendCode
      summary: Send a verification code
      description: >-
        Sends a code by SMS or email to verify a contact for sign-up, password reset or a change of contact. The response is the same whether or not the contact has an account. A
        code is valid for ten minutes and five attempts. The limits are ten codes per contact per day, thirty per IP address per hour and,
        with Alibaba Cloud SMS, one unused code per phone number per minute and five per hour (`rate_limited`, with `Retry-After`). If
        no channel is configured, the response is 503; if only the other kind of contact has a channel, it is 422.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCode'}
            example: {purpose: sign_up, contact: {phone: '+8613800000001'}, language: zh}
      responses:
        '202':
          description: The code is being sent.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SentCode'}
              example: {codeId: 0199b3a0-0000-7000-8000-000000000005, expiresAt: '2026-11-23T08:10:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ChannelUnavailable'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/sign-ups:
    post:
      tags: [SignUp]
      operationId: signUp
      summary: Sign up as a resident
      description: >-
        Requires the code from `sendCode`. On the login page, the resident then uses the phone number or email address with a verification code or
        the password. Repeating the request returns
        the same response.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSignUp'}
            example: {codeId: 0199b3a0-0000-7000-8000-000000000005, code: '482913', password: correct horse battery, displayName: Lin}
      responses:
        '201':
          description: Signed up.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignUp'}
              example: {userId: 0199b3a0-0000-7000-8000-000000000006, residentId: 0199b3a0-0000-7000-8000-000000000007}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '409': {$ref: '#/components/responses/ContactKnown'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CodeOrPasswordRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/password-resets:
    post:
      tags: [SignUp]
      operationId: resetPassword
      summary: Reset a password
      description: Requires the code from `sendCode`. Revokes all existing sessions and tokens of the user.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasswordReset'}
            example: {codeId: 0199b3a0-0000-7000-8000-000000000005, code: '482913', password: a longer and better one}
      responses:
        '204':
          description: The password is set.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CodeOrPasswordRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents:
    post:
      tags: [Residents]
      operationId: createResident
      summary: Register a resident of a platform
      description: >-
        Role `platform`. Assigns the resident an id and gives the platform a mandate of kind `own`. The platform can act for the resident until either of them
        ends the mandate.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewResident'}
            example: {contact: {phone: '+8613800000001'}}
      responses:
        '201':
          description: Registered.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Resident'}
              example: {residentId: 0199b3a0-0000-7000-8000-000000000007, party: 'resident:0199b3a0-0000-7000-8000-000000000007', organisationId: 0199b3a0-0000-7000-8000-000000000001, createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/OrganisationUnknown'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}:
    parameters:
      - {name: residentId, in: path, required: true, description: The resident., schema: {type: string, format: uuid}}
    get:
      tags: [ResidentLookups]
      operationId: getResidentProfile
      summary: Get a resident's name, login and masked contacts
      description: >-
        For operators. Each request is audit-logged. A resident whom only another service knows, such as a visitor for whom a keeper booked, has no login and
        no contacts.
      responses:
        '200':
          description: The resident.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ResidentProfile'}
              example: {residentId: 0199b3a0-0000-7000-8000-000000000007, userId: 0199b3a0-0000-7000-8000-000000000006, displayName: Lin, maskedContacts: ['•••• 0001']}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/record:
    parameters:
      - name: residentId
        in: path
        required: true
        description: The resident.
        schema: {type: string, format: uuid}
    get:
      tags: [Residents]
      operationId: getResidentRecord
      summary: Get a resident's personal data
      description: Internal, role `service`. order-service includes this data in the resident's data export.
      responses:
        '200':
          description: The data, in human-readable sections.
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
              example: {contacts: ['+8613800000001'], logins: [{since: '2026-11-23T08:00:00Z', shownName: Lin}], whoActsForThem: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/contacts:
    parameters:
      - {name: residentId, in: path, required: true, description: The resident., schema: {type: string, format: uuid}}
    put:
      tags: [ResidentContacts]
      operationId: changeResidentContact
      summary: Change a resident's phone number or email address
      description: >-
        Requires a code that `sendCode` sent to the new contact with the purpose `contact`. Allowed for the resident, who must supply the current password, and
        for operators. The new contact replaces the one of the same kind, which is removed as by `removeResidentContact`. A resident who has no contact of
        that kind gains one and stays logged in. Repeating the request returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResidentContactChange'}
            example: {codeId: 0199b3a0-0000-7000-8000-000000000005, code: '482913', currentPassword: correct horse battery}
      responses:
        '204':
          description: The contact is changed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ContactTaken'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ContactChangeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [ResidentContacts]
      operationId: removeResidentContact
      summary: Remove a resident's phone number or email address
      description: >-
        For operators, when a phone or mailbox is lost. The contact no longer logs in or resets the password, and is free for another account. Its pending
        codes, the mandate requests addressed to it, the resident's open invitations and all sessions and tokens of the login end. Mandates that were given stay.
        If the resident has no contact of this kind, nothing changes.
      parameters:
        - {name: kind, in: query, required: true, description: Which contact to remove., schema: {type: string, pattern: '^(phone|email)$', maxLength: 5}, example: phone}
      responses:
        '204':
          description: The resident has no contact of this kind.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/desk-verification:
    parameters:
      - {name: residentId, in: path, required: true, description: The resident., schema: {type: string, format: uuid}}
    put:
      tags: [DeskVerifications]
      operationId: verifyResidentAtDesk
      summary: Record that staff have verified a resident in person
      description: >-
        For operators. The resident can then take vouchers without an SMS code. Replaces an earlier verification, and is audit-logged. Repeating the request
        changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeskVerificationRequest'}
            example: {phone: '+8613800000001'}
      responses:
        '204':
          description: The resident is verified.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ContactTaken'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [DeskVerifications]
      operationId: withdrawDeskVerification
      summary: Withdraw a resident's desk verification
      description: For operators. It is audit-logged. Vouchers that the resident has taken stay valid.
      responses:
        '204':
          description: The resident has no desk verification.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resident-lookups:
    get:
      tags: [ResidentLookups]
      operationId: listResidentLookups
      summary: List the audit log of resident lookups
      description: For operators. Newest first.
      parameters:
        - {name: residentId, in: query, description: 'Only lookups of this resident. Default: all residents.', schema: {type: string, format: uuid}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ResidentLookupPage'}
              example: {items: [{residentId: 0199b3a0-0000-7000-8000-000000000007, reader: 0199b3a0-0000-7000-8000-000000000001, kind: phone, readAt: '2026-11-23T12:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [ResidentContacts]
      operationId: findResidentByContact
      summary: Find a resident by phone number or email address
      description: For operators. Finds verified contacts only. A lookup that finds a resident is audit-logged. The contact is in the body so that it stays out of access logs.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Contact'}
            example: {phone: '+8613800000001'}
      responses:
        '200':
          description: The resident who verified the contact.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FoundResident'}
              example: {residentId: 0199b3a0-0000-7000-8000-000000000007, userId: 0199b3a0-0000-7000-8000-000000000006, displayName: Lin}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resident-matches:
    post:
      tags: [ResidentContacts]
      operationId: matchResidentsByPhone
      summary: Find the residents who have verified these phone numbers
      description: Internal, role `service`. order-service links the members of a programme to their accounts. Changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResidentPhones'}
            example: {phones: ['+8613800000001']}
      responses:
        '200':
          description: The numbers that belong to a resident.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ResidentMatches'}
              example: {residentIds: {'+8613800000001': 0199b3a0-0000-7000-8000-000000000007}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/mandates:
    post:
      tags: [Mandates]
      operationId: createMandate
      summary: Request a mandate from a resident
      description: |
        Roles `agent` and `platform`. Identify the resident by id, phone number or email address. Omit all three for a person at a counter who is not
        registered yet. If the resident can be reached, a verification code is sent. Until the resident consents, the mandate is `asked` and grants nothing.

        Repeating the request while the mandate is `asked` sends a new code. Once it is `given`, the request returns the same mandate.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewMandate'}
            examples:
              byPhone:
                summary: A phone desk
                value: {contact: {phone: '+8613800000001'}, language: zh}
              byId:
                summary: A platform
                value: {residentId: 0199b3a0-0000-7000-8000-000000000007, holder: 'platform:0199b3a0-0000-7000-8000-000000000001'}
      responses:
        '201':
          description: The mandate, newly requested or already given.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Mandate'}
              example: {mandateId: 0199b3a0-0000-7000-8000-000000000008, holder: 'agent:0199b3a0-0000-7000-8000-000000000002', holderName: Phone desk, kind: agreed, state: asked, askedAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HolderUnknown'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Mandates]
      operationId: listMandates
      summary: List mandates, newest first
      description: >-
        A holder sees its own mandates, a resident the mandates held or requested for them, and operators and services all. The newest mandate for a holder
        and a resident determines whether that holder may act now.
      parameters:
        - name: holder
          in: query
          description: Only mandates of this holder.
          schema: {$ref: '#/components/schemas/Holder'}
        - name: residentId
          in: query
          description: Only mandates for this resident.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MandatePage'}
              example: {items: [{mandateId: 0199b3a0-0000-7000-8000-000000000008, holder: 'agent:0199b3a0-0000-7000-8000-000000000002', holderName: Phone desk, residentId: 0199b3a0-0000-7000-8000-000000000007, kind: agreed, state: given, askedAt: '2026-11-23T08:00:00Z', givenAt: '2026-11-23T08:01:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/mandates/{mandateId}:
    parameters:
      - {$ref: '#/components/parameters/MandateId'}
    get:
      tags: [Mandates]
      operationId: getMandate
      summary: Read a mandate
      description: Allowed for the holder, the resident, operators, services, and a keeper at whose counter the holder and the resident are present.
      responses:
        '200':
          description: The mandate.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Mandate'}
              example: {mandateId: 0199b3a0-0000-7000-8000-000000000008, holder: 'agent:0199b3a0-0000-7000-8000-000000000002', holderName: Phone desk, residentId: 0199b3a0-0000-7000-8000-000000000007, kind: agreed, state: given, askedAt: '2026-11-23T08:00:00Z', givenAt: '2026-11-23T08:01:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Mandates]
      operationId: endMandate
      summary: End a mandate
      description: Allowed for the resident, the holder and operators. Takes effect immediately in all services. An ended mandate cannot be restored.
      responses:
        '204':
          description: Ended.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/mandates/{mandateId}/confirm:
    parameters:
      - {$ref: '#/components/parameters/MandateId'}
    post:
      tags: [Mandates]
      operationId: confirmMandate
      summary: Confirm a mandate
      description: >-
        Records the resident's consent. The holder submits the verification code that the resident received. No code is needed from the resident in their own
        session, an operator, or a keeper at whose counter the resident is present. A keeper cannot confirm their own request at the counter.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MandateConfirmation'}
            example: {code: '482913'}
      responses:
        '200':
          description: The mandate is given.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Mandate'}
              example: {mandateId: 0199b3a0-0000-7000-8000-000000000008, holder: 'agent:0199b3a0-0000-7000-8000-000000000002', holderName: Phone desk, residentId: 0199b3a0-0000-7000-8000-000000000007, kind: agreed, state: given, askedAt: '2026-11-23T08:00:00Z', givenAt: '2026-11-23T08:01:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/MandateEnded'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CodeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/ended-tokens:
    get:
      tags: [Tokens]
      operationId: listEndedTokens
      x-complete: true
      x-between-services: true
      summary: List token revocations
      description: >-
        Internal. The gateway, which has no token of its own, uses this list to reject revoked tokens. A token is revoked if its `sub` or `sid` is listed and
        it was issued at or before `endedAt`. An entry is listed until all such tokens have expired.
      security: []
      responses:
        '200':
          description: All current revocations.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EndedTokens'}
              example: {items: [{subject: 0199b3a0-0000-7000-8000-000000000006, endedAt: '2026-11-23T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/organisations:
    post:
      tags: [Organisations]
      operationId: createOrganisation
      summary: Create an organisation
      description: Operators only. Its party is `kind:id`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewOrganisation'}
            example: {kind: platform, name: Nearby Market}
      responses:
        '201':
          description: Created.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Organisation'}
              example: {id: 0199b3a0-0000-7000-8000-000000000001, kind: platform, name: Nearby Market, party: 'platform:0199b3a0-0000-7000-8000-000000000001', parties: [], createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Organisations]
      operationId: listOrganisations
      summary: List organisations, newest first
      description: An operator sees all organisations, an owner its own.
      parameters:
        - name: kind
          in: query
          description: Only organisations of this kind.
          schema: {$ref: '#/components/schemas/OrganisationKind'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrganisationPage'}
              example: {items: [{id: 0199b3a0-0000-7000-8000-000000000001, kind: platform, name: Nearby Market, party: 'platform:0199b3a0-0000-7000-8000-000000000001', parties: [], createdAt: '2026-11-23T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/organisations/{organisationId}:
    parameters:
      - {$ref: '#/components/parameters/OrganisationId'}
    get:
      tags: [Organisations]
      operationId: getOrganisation
      summary: Read an organisation
      responses:
        '200':
          description: The organisation.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Organisation'}
              example: {id: 0199b3a0-0000-7000-8000-000000000001, kind: platform, name: Nearby Market, party: 'platform:0199b3a0-0000-7000-8000-000000000001', parties: [], createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Organisations]
      operationId: editOrganisation
      summary: Edit an organisation
      description: >-
        Operators only. Sets the name and the additional parties that the organisation may assign to its clients and users (a chain's stores, a fleet's
        couriers). Setting `retired` disables its clients and users, deletes its webhook endpoints, and ends all other memberships for its party.
        A chain's branches are suspended, and a fleet's couriers go off shift. Users who are only couriers or branch staff keep their login for
        24 hours, to finish their orders.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrganisationEdit'}
            example: {name: Nearby Market, parties: ['store:0199b3a0-0000-7000-8000-00000000000a']}
      responses:
        '200':
          description: Edited.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Organisation'}
              example: {id: 0199b3a0-0000-7000-8000-000000000001, kind: platform, name: Nearby Market, party: 'platform:0199b3a0-0000-7000-8000-000000000001', parties: ['store:0199b3a0-0000-7000-8000-00000000000a'], createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/clients:
    post:
      tags: [Clients]
      operationId: createClient
      summary: Create a client
      description: >-
        `clientSecret` is returned only in this response, and in a retry with the same idempotency key. A client without `redirectUris` uses the client
        credentials grant with its own `roles` and `parties`. A client with `redirectUris` logs users in (authorization code with PKCE), and its tokens carry
        the user's memberships. A `public` client has no secret and no refresh tokens.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewClient'}
            examples:
              platform:
                summary: A platform's system
                value: {name: Nearby Market orders, roles: [platform], parties: ['platform:0199b3a0-0000-7000-8000-000000000001']}
              pages:
                summary: A web app that logs users in
                value: {name: Store console, public: true, redirectUris: ['https://console.example.com/callback']}
      responses:
        '201':
          description: Created.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Cache-Control: {$ref: '#/components/headers/NoStore'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClientWithSecret'}
              example:
                clientId: 0199b3a0-0000-7000-8000-000000000002
                clientSecret: q0N3wT8y0mVtqS4Q3oPz1c0a8mI0J5x3l5vN7jX2r0E
                name: Nearby Market orders
                public: false
                disabled: false
                organisationId: 0199b3a0-0000-7000-8000-000000000001
                roles: [platform]
                parties: ['platform:0199b3a0-0000-7000-8000-000000000001']
                redirectUris: []
                createdAt: '2026-11-23T08:00:00Z'
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ClientRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Clients]
      operationId: listClients
      summary: List clients, newest first
      description: An operator sees all, an owner those of its organisation.
      parameters:
        - {$ref: '#/components/parameters/OrganisationFilter'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClientPage'}
              example:
                items:
                  - {clientId: 0199b3a0-0000-7000-8000-000000000002, name: Nearby Market orders, public: false, disabled: false, organisationId: 0199b3a0-0000-7000-8000-000000000001, roles: [platform], parties: ['platform:0199b3a0-0000-7000-8000-000000000001'], redirectUris: [], createdAt: '2026-11-23T08:00:00Z'}
                nextCursor: MjAyNi0xMS0yM1QwODowMDowMFp8MDE5OWIzYTA
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/clients/{clientId}:
    parameters:
      - {$ref: '#/components/parameters/ClientId'}
    get:
      tags: [Clients]
      operationId: getClient
      summary: Read a client
      responses:
        '200':
          description: The client, without its secret.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Client'}
              example: {clientId: 0199b3a0-0000-7000-8000-000000000002, name: Nearby Market orders, public: false, disabled: false, organisationId: 0199b3a0-0000-7000-8000-000000000001, roles: [platform], parties: ['platform:0199b3a0-0000-7000-8000-000000000001'], redirectUris: [], createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Clients]
      operationId: editClient
      summary: Rename, disable or enable a client
      description: A disabled client cannot obtain tokens. The change takes effect immediately.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClientEdit'}
            example: {name: Nearby Market orders, disabled: true, redirectUris: []}
      responses:
        '200':
          description: Edited.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Client'}
              example: {clientId: 0199b3a0-0000-7000-8000-000000000002, name: Nearby Market orders, public: false, disabled: true, organisationId: 0199b3a0-0000-7000-8000-000000000001, roles: [platform], parties: ['platform:0199b3a0-0000-7000-8000-000000000001'], redirectUris: [], createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ClientConflict'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ClientEditRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/clients/{clientId}/secret:
    parameters:
      - {$ref: '#/components/parameters/ClientId'}
    post:
      tags: [Clients]
      operationId: rotateClientSecret
      summary: Rotate a client's secret
      description: The old secret stops working immediately. The new secret is returned only in this response.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The new secret.
          headers:
            Cache-Control: {$ref: '#/components/headers/NoStore'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClientSecret'}
              example: {clientId: 0199b3a0-0000-7000-8000-000000000002, clientSecret: Zk9b1Y3m0cQx7oV5r2L8t4W6n0E1h3J5s7D9f2G4a6B}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/SecretConflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/users:
    post:
      tags: [Users]
      operationId: createUser
      summary: Create a user
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewUser'}
            example: {username: keeper.wang, password: correct horse battery, displayName: Wang, organisationId: 0199b3a0-0000-7000-8000-000000000001}
      responses:
        '201':
          description: Created.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0199b3a0-0000-7000-8000-000000000003, username: keeper.wang, displayName: Wang, disabled: false, organisationId: 0199b3a0-0000-7000-8000-000000000001, createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/UserConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/UserRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Users]
      operationId: listUsers
      summary: List users, newest first
      description: An operator sees all, an owner those of its organisation.
      parameters:
        - {$ref: '#/components/parameters/OrganisationFilter'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: q
          in: query
          description: Only users whose display name or user name contains this text, in any letter case.
          schema: {type: string, minLength: 1, maxLength: 100, pattern: '^[^\x00-\x1F\x7F]*$'}
        - name: role
          in: query
          description: Only users who have this role. For operators only; an owner gets 403.
          schema: {$ref: '#/components/schemas/Role'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UserPage'}
              example: {items: [{id: 0199b3a0-0000-7000-8000-000000000003, username: keeper.wang, displayName: Wang, disabled: false, organisationId: 0199b3a0-0000-7000-8000-000000000001, createdAt: '2026-11-23T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/users/{userId}:
    parameters:
      - {$ref: '#/components/parameters/UserId'}
    get:
      tags: [Users]
      operationId: getUser
      summary: Read a user
      description: Allowed for operators, the organisation's owner and the user.
      responses:
        '200':
          description: The user.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0199b3a0-0000-7000-8000-000000000003, username: keeper.wang, displayName: Wang, disabled: false, organisationId: 0199b3a0-0000-7000-8000-000000000001, createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Users]
      operationId: editUser
      summary: Rename, disable or enable a user
      description: A disabled user cannot log in or refresh a token. The change takes effect immediately. If `username` is omitted, it is unchanged.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UserEdit'}
            example: {displayName: Wang, disabled: true}
      responses:
        '200':
          description: Edited.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {id: 0199b3a0-0000-7000-8000-000000000003, username: keeper.wang, displayName: Wang, disabled: true, organisationId: 0199b3a0-0000-7000-8000-000000000001, createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/UsernameTaken'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/users/{userId}/password:
    parameters:
      - {$ref: '#/components/parameters/UserId'}
    put:
      tags: [Users]
      operationId: setPassword
      summary: Set a user's password
      description: >-
        Allowed for operators, the organisation's owner and the user. The user must supply the current password. Revokes all tokens issued earlier.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPassword'}
            example: {password: a longer and better one, currentPassword: correct horse battery}
      responses:
        '204':
          description: The password is set.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PasswordRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/users/{userId}/sign-ins:
    parameters:
      - {$ref: '#/components/parameters/UserId'}
    delete:
      tags: [Users]
      operationId: endSignIns
      summary: Log a user out on all devices
      description: Allowed for the user, operators and the organisation's owner. Revokes every session, refresh token and access token of the user.
      responses:
        '204':
          description: Logged out.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/users/{userId}/sign-ins/{signInId}:
    parameters:
      - {$ref: '#/components/parameters/UserId'}
      - {$ref: '#/components/parameters/SignInId'}
    delete:
      tags: [Users]
      operationId: endSignIn
      summary: Log a user out of one browser
      description: Allowed for the user. Ends the browser session of this sign-in and revokes all tokens issued through it. Other devices stay logged in.
      responses:
        '204':
          description: Logged out, or already logged out.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/memberships:
    post:
      tags: [Memberships]
      operationId: createMembership
      summary: Assign a role to a client or user
      description: Tokens issued from now on carry the role.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewMembership'}
            example: {subjectKind: user, subjectId: 0199b3a0-0000-7000-8000-000000000003, role: store, party: 'store:0199b3a0-0000-7000-8000-00000000000a'}
      responses:
        '201':
          description: The mandate is given.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Membership'}
              example: {id: 0199b3a0-0000-7000-8000-000000000004, subjectKind: user, subjectId: 0199b3a0-0000-7000-8000-000000000003, role: store, party: 'store:0199b3a0-0000-7000-8000-00000000000a', createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/MembershipConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MembershipRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Memberships]
      operationId: listMemberships
      summary: List memberships, newest first
      description: An operator sees all, an owner those of its organisation's clients and users. A fleet also sees all those for its couriers.
      parameters:
        - name: subjectId
          in: query
          description: Only memberships of this client or user.
          schema: {type: string, maxLength: 64, pattern: '^[A-Za-z0-9_-]+$'}
        - name: party
          in: query
          description: Only memberships for this party.
          schema: {type: string, maxLength: 80, pattern: '^[a-z][a-z_]{1,31}:[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MembershipPage'}
              example: {items: [{id: 0199b3a0-0000-7000-8000-000000000004, subjectKind: user, subjectId: 0199b3a0-0000-7000-8000-000000000003, role: store, party: 'store:0199b3a0-0000-7000-8000-00000000000a', createdAt: '2026-11-23T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/memberships/{membershipId}:
    parameters:
      - name: membershipId
        in: path
        required: true
        description: The membership.
        schema: {type: string, format: uuid}
    delete:
      tags: [Memberships]
      operationId: endMembership
      summary: Remove a role from a client or user
      description: >-
        Revokes the access tokens of the client or user, which get 401 within a few seconds. Refresh tokens and client secrets stay valid, and the next token
        has the remaining roles.
      responses:
        '204':
          description: Ended.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ClientConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/invitations:
    post:
      tags: [Invitations]
      operationId: createInvitation
      summary: Create a one-time invitation link
      description: >-
        The person who opens `link` creates a login, or uses an existing one, and receives the role. The caller must be allowed to give that
        role, as for `createMembership`. An organisation's invitation can be accepted only by a new user or a user of that organisation.
        The link works once and expires after seven days. It stops working if its creator is disabled or loses their role.
        A new invitation revokes the open ones for the same role and party, or, without a party, for the same role and label.
        While no enabled user is an operator, an invitation for the role `operator` revokes the previous one.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewInvitation'}
            example: {role: store, party: 'store:0199b3a0-0000-7000-8000-00000000000a', label: Corner Shop}
      responses:
        '201':
          description: Created. Only this response contains `link`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Invitation'}
              example: {invitationId: 0199b3a0-0000-7000-8000-000000000021, role: store, party: 'store:0199b3a0-0000-7000-8000-00000000000a', label: Corner Shop, state: open, createdAt: '2026-11-23T08:00:00Z', expiresAt: '2026-11-30T08:00:00Z', link: 'https://yike.example.org/login/invitation?token=TOKEN'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/InvitationConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/OrganisationUnknown'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Invitations]
      operationId: listInvitations
      summary: List invitations, newest first
      description: >-
        An operator sees all invitations, an owner those of its organisations. A fleet also sees all those for its couriers. Invitations are deleted 30 days after they expire.
      parameters:
        - {name: party, in: query, description: Only invitations for this party., schema: {$ref: '#/components/schemas/Party'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InvitationPage'}
              example: {items: [{invitationId: 0199b3a0-0000-7000-8000-000000000021, role: store, party: 'store:0199b3a0-0000-7000-8000-00000000000a', label: Corner Shop, state: open, createdAt: '2026-11-23T08:00:00Z', expiresAt: '2026-11-30T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/invitations/{invitationId}:
    parameters:
      - {$ref: '#/components/parameters/InvitationId'}
    delete:
      tags: [Invitations]
      operationId: revokeInvitation
      summary: Revoke an invitation
      description: >-
        The link stops working. Revoking it again has no further effect.
      responses:
        '204':
          description: Revoked.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/InvitationUsed'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/applications:
    post:
      tags: [Applications]
      operationId: createApplication
      summary: Apply to join as a store or courier
      description: >-
        Any logged-in user can apply; a client cannot. A user has at most one open application of each kind.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewJoinApplication'}
            example: {kind: store, name: Corner Shop, phone: '+351 912 345 678', address: Rua das Flores 12}
      responses:
        '201':
          description: Submitted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JoinApplication'}
              example: {applicationId: 0199b3a0-0000-7000-8000-000000000022, applicantId: 0199b3a0-0000-7000-8000-000000000003, kind: store, name: Corner Shop, phone: '+351912345678', address: Rua das Flores 12, state: pending, createdAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/ApplicationConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PhoneInvalid'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Applications]
      operationId: listApplications
      summary: List applications, newest first
      description: >-
        An operator sees all applications, any other user their own. An application is deleted 90 days after its last change, or when the
        applicant is erased.
      parameters:
        - {name: state, in: query, description: Only applications in this state., schema: {$ref: '#/components/schemas/JoinApplicationState'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JoinApplicationPage'}
              example: {items: [{applicationId: 0199b3a0-0000-7000-8000-000000000022, applicantId: 0199b3a0-0000-7000-8000-000000000003, kind: store, name: Corner Shop, phone: '+351912345678', address: Rua das Flores 12, state: pending, createdAt: '2026-11-23T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/applications/{applicationId}:
    parameters:
      - {$ref: '#/components/parameters/ApplicationId'}
    delete:
      tags: [Applications]
      operationId: withdrawApplication
      summary: Withdraw an application
      description: >-
        Deletes a pending or refused application of the caller, with its personal data.
      responses:
        '204':
          description: Deleted.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ApplicationClosed'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/applications/{applicationId}/confirm:
    parameters:
      - {$ref: '#/components/parameters/ApplicationId'}
    post:
      tags: [Applications]
      operationId: confirmApplication
      summary: Confirm an application
      description: >-
        Registers the store or courier and gives the applicant the role. A new store opens daily from 08:00 to 22:00 and delivers within 3 km.
        Repeating the request registers nothing twice. After a 503 the application may be `confirming`; it is then completed in the background.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JoinApplicationConfirmation'}
            example: {point: {lat: 41.1446, lng: -8.6133}}
      responses:
        '200':
          description: Confirmed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JoinApplication'}
              example: {applicationId: 0199b3a0-0000-7000-8000-000000000022, applicantId: 0199b3a0-0000-7000-8000-000000000003, kind: store, name: Corner Shop, phone: '+351912345678', address: Rua das Flores 12, state: confirmed, createdAt: '2026-11-23T08:00:00Z', party: 'store:0199b3a0-0000-7000-8000-00000000000a', decidedAt: '2026-11-23T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ApplicationClosed'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RegistrationRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/applications/{applicationId}/refuse:
    parameters:
      - {$ref: '#/components/parameters/ApplicationId'}
    post:
      tags: [Applications]
      operationId: refuseApplication
      summary: Refuse an application
      description: >-
        The applicant sees the reason and can apply again. Repeating the request keeps the first reason.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JoinApplicationRefusal'}
            example: {reason: The address is outside the city.}
      responses:
        '200':
          description: Refused.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JoinApplication'}
              example: {applicationId: 0199b3a0-0000-7000-8000-000000000022, applicantId: 0199b3a0-0000-7000-8000-000000000003, kind: store, name: Corner Shop, phone: '+351912345678', address: Rua das Flores 12, state: refused, createdAt: '2026-11-23T08:00:00Z', reason: The address is outside the city., decidedAt: '2026-11-23T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ApplicationClosed'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/message-channels:
    get:
      tags: [MessageChannels]
      operationId: getMessageChannels
      summary: Get the configured message channels
      description: >-
        Returns which kinds of address can receive verification codes.
      responses:
        '200':
          description: The channels.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MessageChannels'}
              example: {email: true, sms: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/message-channels/test:
    post:
      tags: [MessageChannels]
      operationId: sendTestMessage
      summary: Send a test message
      description: >-
        Sends one message at once, without retries, over the channel that verification codes use.
        With Alibaba Cloud, it waits about 20 s for the carrier's report, and returns 422 if the SMS was not delivered.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewTestMessage'}
            example: {contact: {email: ana@example.org}, language: en}
      responses:
        '204':
          description: The mail server, Alibaba Cloud or the HTTP sender accepted the message. An SMS carries the code 000000.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MessageNotSent'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/password-links:
    post:
      tags: [PasswordLinks]
      operationId: createPasswordLink
      summary: Create a link with which an operator sets a new password
      description: >-
        `yike login-link` calls this. The link works for an hour, or until the password changes. Its page sets the password, ends a
        lockout and logs the operator in. Creating a link changes nothing, so the request needs no idempotency key.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPasswordLink'}
            example: {username: ana}
      responses:
        '200':
          description: The link.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasswordLink'}
              example: {username: ana, link: 'https://yike.example.org/login/new-password?token=secret', expiresAt: '2026-11-23T11:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/OperatorUnknown'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/me/language:
    put:
      tags: [OwnAccount]
      operationId: setOwnLanguage
      summary: Set the language of the user's messages
      description: >-
        Each login also sets it, to the language of the login page. A client's own token gets 403.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MessageLanguageChoice'}
            example: {language: en}
      responses:
        '204':
          description: The language is set.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/me/staff-email:
    get:
      tags: [StaffEmail]
      operationId: getStaffEmail
      summary: Get the user's staff email address
      description: A client's own token gets 403.
      responses:
        '200':
          description: The address, if there is one.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffEmail'}
              example: {available: true, address: ana@example.org}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [StaffEmail]
      operationId: setStaffEmail
      summary: Set the user's staff email address
      description: >-
        Requires a code that `sendCode` sent to the address with the purpose `contact`. The address then gets the notifications of the user's
        roles other than `resident`, and can be used to log in and to reset the password. It may also be a resident's contact. It is removed
        when an operator or owner sets the user's password. Repeating the request returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffEmailChange'}
            example: {codeId: 0199b3a0-0000-7000-8000-000000000005, code: '482913', currentPassword: correct horse battery}
      responses:
        '204':
          description: The address is set.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/StaffEmailTaken'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ContactChangeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [StaffEmail]
      operationId: removeStaffEmail
      summary: Remove the user's staff email address
      description: Repeating the request returns the same response.
      responses:
        '204':
          description: The user has no staff email address.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/me/wechat:
    get:
      tags: [OwnAccount]
      operationId: getWechatLink
      summary: Get the user's WeChat link
      description: >-
        The openid receives WeChat messages and is needed to pay inside WeChat. It cannot be used to log in. A client's own token gets 403.
      responses:
        '200':
          description: The link, if there is one.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WechatLink'}
              example: {available: true, openid: oUpF8uMuAJO_M2pxb1Q9zNjWeS6o}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [OwnAccount]
      operationId: completeWechatLink
      summary: Complete the WeChat link
      description: >-
        Exchanges WeChat's code for the openid, which replaces any earlier one. The state must come from this user's latest `startWechatLink`, and works
        once.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WechatLinkCompletion'}
            example: {code: 061xYz0w3AbCd52EfG1w3HiJkL0xYz0p, state: 9f2c4e6a8b0d1f3e5a7c9b1d3f5e7a90}
      responses:
        '200':
          description: Linked.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WechatLink'}
              example: {available: true, openid: oUpF8uMuAJO_M2pxb1Q9zNjWeS6o}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/WechatLinkRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [OwnAccount]
      operationId: removeWechatLink
      summary: Remove the WeChat link
      description: >-
        Deletes the openid. Repeating the request returns the same response.
      responses:
        '204':
          description: The user has no link.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/me/wechat/authorization:
    post:
      tags: [OwnAccount]
      operationId: startWechatLink
      summary: Start linking WeChat
      description: >-
        Returns a URL to open in WeChat's browser within ten minutes. WeChat redirects to the page `/wechat/` with a code and a state, and that page calls
        `completeWechatLink`.
      responses:
        '200':
          description: Where to send the browser.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WechatLinkStart'}
              example: {url: 'https://open.weixin.qq.com/connect/oauth2/authorize?appid=wx0123456789abcdef&redirect_uri=https%3A%2F%2Fcity.example%2Fwechat%2F&response_type=code&scope=snsapi_base&state=9f2c4e6a8b0d1f3e5a7c9b1d3f5e7a90#wechat_redirect'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/WechatLinkRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/me/wechat/mini-program-openid:
    post:
      tags: [OwnAccount]
      operationId: exchangeMiniProgramCode
      summary: Get the payer's openid in the mini program
      description: >-
        Exchanges a code of `wx.login` for the openid that a checkout with `miniProgram` needs. The openid is not stored with the user, and cannot be
        used to log in. A client's own token gets 403.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MiniProgramCode'}
            example: {code: 0a1xYz0w3AbCd52EfG1w3HiJkL0xYz0p}
      responses:
        '200':
          description: The WeChat user to whom the code was issued.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MiniProgramPayer'}
              example: {openid: oUpF8uMuAJO_M2pxb1Q9zNjWeS6o}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/WechatLinkRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/role-reach:
    get:
      tags: [PartyReach]
      operationId: listRoleReach
      summary: List the addresses of all users with a role
      description: >-
        Internal, role `service`. Returns enabled users in the order of their ids, without phone numbers. A page with fewer than `limit` people
        is the last.
      parameters:
        - {name: roles, in: query, required: true, description: 'The roles, separated by commas. A user needs one of them.', example: 'store,keeper', schema: {type: string, maxLength: 200, pattern: '^[a-z,]+$'}}
        - {name: after, in: query, description: 'The last `userId` of the previous page. Default: the first page.', schema: {type: string, maxLength: 64, pattern: '^[A-Za-z0-9_-]+$'}}
        - {name: limit, in: query, description: 'The maximum number of people. Default: 100.', schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: The people.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartyReach'}
              example: {people: [{userId: 0199b3a0-0000-7000-8000-000000000006, language: en, email: ana@example.org, roles: [store]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/reach:
    get:
      tags: [PartyReach]
      operationId: getPartyReach
      summary: Get the addresses of a party's people
      description: >-
        Internal, role `service`. Returns the enabled users who hold a role for the party now. A resident who has a verified contact and no login is
        returned without `userId`. An unknown party has no people.
      parameters:
        - {name: party, in: query, required: true, description: The party whose people are wanted., example: 'store:0199b3a0-0000-7000-8000-00000000000a', schema: {$ref: '#/components/schemas/Party'}}
      responses:
        '200':
          description: The people.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartyReach'}
              example: {people: [{userId: 0199b3a0-0000-7000-8000-000000000006, language: zh, phone: '+8613800000001', openid: oUpF8uMuAJO_M2pxb1Q9zNjWeS6o}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/branding:
    get:
      tags: [Branding]
      operationId: getBranding
      summary: Get the city's branding and legal details
      description: >-
        The name, colour and welcome text that the web apps and emails show, and the organisation that operates the city.
      security: []
      responses:
        '200':
          description: The branding.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branding'}
              example: {version: 2, name: Harbor Co-op, colour: '#1d4ed8', welcome: [{language: en, text: Groceries from your neighbours}], legalName: Harbor Cooperative Inc., contact: hello@harbor.example, legalVersion: 1}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Branding]
      operationId: setBranding
      summary: Set the city's branding and legal details
      description: >-
        Changes the given values, and removes those that are `null`. Takes effect without a restart. Repeating the
        request returns the same response.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BrandingEdit'}
            example: {name: Harbor Co-op, colour: '#1d4ed8', welcome: [{language: en, text: Groceries from your neighbours}], legalName: Harbor Cooperative Inc., contact: hello@harbor.example}
      responses:
        '200':
          description: The branding as it is now.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Branding'}
              example: {version: 2, name: Harbor Co-op, colour: '#1d4ed8', welcome: [{language: en, text: Groceries from your neighbours}], legalName: Harbor Cooperative Inc., contact: hello@harbor.example, legalVersion: 1}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/branding/logo:
    get:
      tags: [Branding]
      operationId: getBrandLogo
      summary: Get the city's logo
      description: >-
        The gateway serves these images to browsers as `/logo.png` and `/app-icon.png`.
      security: []
      responses:
        '200':
          description: The logo.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BrandLogo'}
              example: {mark: 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABAQAAAAA3bvkkAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg==', appIcon: 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABAQAAAAA3bvkkAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg=='}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Branding]
      operationId: setBrandLogo
      summary: Set the city's logo
      description: >-
        The operator's page makes both images from one file. The request body may have 2 MB.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BrandLogo'}
            example: {mark: 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABAQAAAAA3bvkkAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg==', appIcon: 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABAQAAAAA3bvkkAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg=='}
      responses:
        '204':
          description: The logo is set.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/LogoInvalid'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Branding]
      operationId: removeBrandLogo
      summary: Remove the city's logo
      description: >-
        The web apps show Yike's mark again. Succeeds also if there is no logo.
      responses:
        '204':
          description: The city has no logo.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/language-files:
    get:
      tags: [LanguageFiles]
      operationId: listLanguageFiles
      x-complete: true
      summary: List the uploaded texts of all languages
      description: >-
        Texts from files on the server are not included. The response can have several megabytes, so request it only
        when `languagesVersion` of the branding has changed.
      security: []
      responses:
        '200':
          description: The uploaded texts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UploadedLanguages'}
              example: {version: 3, items: [{language: de, texts: {login.log-in: Anmelden}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/language-files/{language}:
    post:
      tags: [LanguageFiles]
      operationId: uploadLanguageFile
      summary: Upload a language file
      description: >-
        Adds the file's texts to the language, and replaces those with the same key. A key that is absent or has an
        empty text stays as it is, so a language can be uploaded in parts, and repeating the request changes nothing.
        The file is UTF-8, or UTF-16 with a byte order mark, and may have 2 MB. All instances apply it within seconds.
      parameters:
        - name: language
          in: path
          required: true
          description: The ISO 639-1 code of the language.
          schema: {type: string, maxLength: 2, pattern: '^[a-z]{2}$'}
          example: de
      requestBody:
        required: true
        content:
          text/plain:
            schema: {type: string, format: binary}
            example: |
              login.log-in = Anmelden
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The texts are saved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LanguageUpload'}
              example: {version: 3, texts: 1}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/LanguageFileInvalid'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [LanguageFiles]
      operationId: removeLanguageFile
      summary: Remove the uploaded texts of a language
      description: >-
        The language's file on the server applies again, if there is one. Succeeds also if nothing was uploaded.
      parameters:
        - name: language
          in: path
          required: true
          description: The ISO 639-1 code of the language.
          schema: {type: string, maxLength: 2, pattern: '^[a-z]{2}$'}
          example: de
      responses:
        '204':
          description: The language has no uploaded texts.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/legal-documents:
    get:
      tags: [LegalDocuments]
      operationId: getLegalDocuments
      summary: Get the terms and the privacy notice
      description: >-
        Returns 404 until an operator has published them. Published versions never change.
      security: []
      parameters:
        - name: version
          in: query
          description: 'The version to return. Default: the current one.'
          schema: {type: integer, format: int32, minimum: 1, maximum: 1000000}
      responses:
        '200':
          description: The documents.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LegalDocuments'}
              example: {version: 1, publishedAt: '2026-11-23T08:00:00Z', texts: [{language: en, terms: Orders are binding once a store accepts them., privacy: We keep your address for 30 days.}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [LegalDocuments]
      operationId: publishLegalDocuments
      summary: Publish the terms and the privacy notice
      description: >-
        Adds a version, unless the texts equal the current ones. `If-Match` is `"0"` for the first version. The request
        body may have 2 MB.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LegalDocumentsEdit'}
            example: {texts: [{language: en, terms: Orders are binding once a store accepts them., privacy: We keep your address for 30 days.}]}
      responses:
        '200':
          description: The current version.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LegalDocuments'}
              example: {version: 1, publishedAt: '2026-11-23T08:00:00Z', texts: [{language: en, terms: Orders are binding once a store accepts them., privacy: We keep your address for 30 days.}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/me/legal-acceptance:
    put:
      tags: [LegalDocuments]
      operationId: acceptLegalDocuments
      summary: Accept the terms and the privacy notice
      description: >-
        Records the time at which the user first accepted this version. A client's own token gets 403.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LegalAcceptance'}
            example: {version: 1}
      responses:
        '204':
          description: The acceptance is recorded.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/LegalVersionUnknown'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/operators:
    get:
      tags: [Branding]
      operationId: listOperators
      x-complete: true
      summary: List the users who are operators
      description: >-
        Disabled users and clients are left out. Oldest first.
      responses:
        '200':
          description: The operators.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OperatorUsers'}
              example: {items: [{userId: 0199b3a0-0000-7000-8000-000000000003, name: Ana}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/help-contact:
    get:
      tags: [HelpContact]
      operationId: getHelpContact
      summary: Get the help phone
      description: >-
        The number that the web apps show to people who need help.
      security: []
      responses:
        '200':
          description: The help contact.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HelpContact'}
              example: {phone: '+351222000000'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [HelpContact]
      operationId: setHelpContact
      summary: Set the help phone
      description: >-
        Takes effect without a restart. Each change is audit-logged.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HelpContactEdit'}
            example: {phone: '+351 222 000 000'}
      responses:
        '200':
          description: The help contact as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HelpContact'}
              example: {phone: '+351222000000'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PhoneInvalid'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/help-contact/changes:
    get:
      tags: [HelpContact]
      operationId: listHelpContactChanges
      summary: List changes of the help phone, newest first
      description: >-
        The audit log of `setHelpContact`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HelpContactChangePage'}
              example: {items: [{changedAt: '2026-11-23T08:00:00Z', changedBy: 0199b3a0-0000-7000-8000-000000000003, changedByName: Ana, newPhone: '+351222000000'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
components:
  parameters:
    InvitationId:
      name: invitationId
      in: path
      required: true
      description: The invitation.
      schema: {type: string, format: uuid}
    ApplicationId:
      name: applicationId
      in: path
      required: true
      description: The application.
      schema: {type: string, format: uuid}
    MandateId:
      name: mandateId
      in: path
      required: true
      description: The mandate.
      schema: {type: string, format: uuid}
    OrganisationId:
      name: organisationId
      in: path
      required: true
      description: The organisation.
      schema: {type: string, format: uuid}
    ClientId:
      name: clientId
      in: path
      required: true
      description: The client.
      schema: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9_-]+$'}
    UserId:
      name: userId
      in: path
      required: true
      description: The user.
      schema: {type: string, format: uuid}
    SignInId:
      name: signInId
      in: path
      required: true
      description: The `sid` of an access token.
      schema: {type: string, format: uuid}
    OrganisationFilter:
      name: organisationId
      in: query
      description: Only results of this organisation.
      schema: {type: string, format: uuid}
  headers:
    ETag:
      description: Version of the representation, for `If-Match`.
      schema: {type: string}
      example: '"1"'
    NoStore:
      description: '`no-store`, because the response contains a secret.'
      schema: {type: string}
      example: no-store
  responses:
    InvitationConflict:
      description: >-
        `operator_exists` (with `firstOperator`), `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:operator_exists', title: An operator already exists, status: 409, code: operator_exists}
    InvitationUsed:
      description: >-
        The invitation was accepted (`invitation_used`). End the membership instead.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:invitation_used', title: The invitation was already accepted, status: 409, code: invitation_used}
    ApplicationConflict:
      description: >-
        `application_exists` (the user has an open application of this kind), `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:application_exists', title: An open application of this kind exists, status: 409, code: application_exists}
    ApplicationClosed:
      description: >-
        The application was already decided otherwise (`application_closed`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:application_closed', title: The application was already decided, status: 409, code: application_closed}
    LogoInvalid:
      description: >-
        `logo_invalid`: an image is not a complete, square PNG of the allowed size.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:logo_invalid', title: The logo is not a square PNG image of the allowed size, status: 422, code: logo_invalid}
    LanguageFileInvalid:
      description: >-
        `language_file_invalid`: nothing was saved. `fields` has the first 20 mistakes. Its `field` is `lines[12]` for
        line 12, counted from 1, with the code `no_equals_sign`, `key_invalid`, `key_repeated` or `escape_invalid`; or
        `body`, with `encoding_unsupported`, `no_texts` or `too_many_texts`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:language_file_invalid', title: The language file has mistakes, status: 422, code: language_file_invalid, fields: [{field: 'lines[12]', code: no_equals_sign}]}
    LegalVersionUnknown:
      description: >-
        `legal_version_unknown`: this version was never published.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:legal_version_unknown', title: This version of the terms was never published, status: 422, code: legal_version_unknown}
    PhoneInvalid:
      description: >-
        `phone_invalid` (not a phone number in the city's country, nor one with a country code), `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:phone_invalid', title: This is not a phone number, status: 422, code: phone_invalid, fields: [{field: phone, code: phone_invalid}]}
    RegistrationRefused:
      description: >-
        `registration_refused`: store-service or dispatch-service refused the details, and the application is pending again. `too_many_parties`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:registration_refused', title: The store or courier could not be registered, status: 422, code: registration_refused}
    ChannelUnavailable:
      description: >-
        No channel is configured for this kind of address, or SMS are not sent to its country (`channel_unavailable`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:channel_unavailable', title: No channel is configured for this kind of address, status: 422, code: channel_unavailable}
    WechatLinkRefused:
      description: >-
        `wechat_link_failed`: the state is unknown, used or expired, or WeChat did not return an openid; start again. `channel_unavailable`: the WeChat
        service account or mini program is not configured.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:wechat_link_failed', title: WeChat could not be linked. Start again, status: 422, code: wechat_link_failed}
    MessageNotSent:
      description: >-
        `message_not_sent`, with the server's error in `detail`; `channel_unavailable`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:message_not_sent', title: The message could not be sent, status: 422, code: message_not_sent, detail: '535 Authentication failed'}
    KeyInProgress:
      description: A request with this key is still in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}
    KeyReused:
      description: The key was used with a different request body (`idempotency_key_reused`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
    Stale:
      description: The resource has changed since it was read (`precondition_failed`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:precondition_failed', title: The resource has changed since it was read, status: 412, code: precondition_failed}
    ClientRefused:
      description: >-
        `organisation_unknown`, `roles_with_redirect` (a client that logs users in has no roles of its own), `public_without_redirect`, `logout_without_login`
        (`postLogoutRedirectUris` without `redirectUris`), `redirect_uri_refused` (not absolute, has a fragment, or uses plain HTTP to a host other than
        loopback), `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            organisation_unknown:
              value: {type: 'urn:yike:problem:organisation_unknown', title: There is no such organisation, status: 422, code: organisation_unknown, fields: [{field: 'parties[0]', code: unknown}]}
            roles_with_redirect:
              value: {type: 'urn:yike:problem:roles_with_redirect', title: A client that logs users in has no roles of its own, status: 422, code: roles_with_redirect, fields: [{field: roles, code: not_allowed}]}
            public_without_redirect:
              value: {type: 'urn:yike:problem:public_without_redirect', title: A public client needs a redirect URI, status: 422, code: public_without_redirect, fields: [{field: redirectUris, code: required}]}
            redirect_uri_refused:
              value: {type: 'urn:yike:problem:redirect_uri_refused', title: The redirect URI is not allowed, status: 422, code: redirect_uri_refused, fields: [{field: 'redirectUris[0]', code: not_allowed}]}
    ClientEditRefused:
      description: >-
        `redirect_uri_refused`; `logout_without_login`; `redirect_uris_fixed` (whether a client logs users in cannot be changed after creation).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            redirect_uri_refused:
              value: {type: 'urn:yike:problem:redirect_uri_refused', title: The redirect URI is not allowed, status: 422, code: redirect_uri_refused, fields: [{field: 'redirectUris[0]', code: not_allowed}]}
            redirect_uris_fixed:
              value: {type: 'urn:yike:problem:redirect_uris_fixed', title: Whether a client logs users in cannot be changed after creation, status: 422, code: redirect_uris_fixed, fields: [{field: redirectUris, code: not_allowed}]}
    ClientConflict:
      description: The client is defined in the configuration and can be changed only there (`client_is_configured`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:client_is_configured', title: The client comes from the configuration, status: 409, code: client_is_configured}
    SecretConflict:
      description: >-
        `client_is_configured` (edited in the configuration), `client_is_public` (has no secret), `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            client_is_configured:
              value: {type: 'urn:yike:problem:client_is_configured', title: The client comes from the configuration, status: 409, code: client_is_configured}
            client_is_public:
              value: {type: 'urn:yike:problem:client_is_public', title: A public client has no secret, status: 409, code: client_is_public}
    UserConflict:
      description: '`username_taken`, `idempotency_key_in_progress`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:username_taken', title: The username is already taken, status: 409, code: username_taken, fields: [{field: username, code: taken}]}
    UsernameTaken:
      description: '`username_taken`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:username_taken', title: The username is already taken, status: 409, code: username_taken, fields: [{field: username, code: taken}]}
    OrganisationUnknown:
      description: '`organisation_unknown`, `idempotency_key_reused`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:organisation_unknown', title: There is no such organisation, status: 422, code: organisation_unknown, fields: [{field: organisationId, code: unknown}]}
    UserRefused:
      description: >-
        `organisation_unknown`, `password_weak` (a common password, too few distinct characters, a sequence of digits or letters, or based on the user's or
        the product's name), `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            organisation_unknown:
              value: {type: 'urn:yike:problem:organisation_unknown', title: There is no such organisation, status: 422, code: organisation_unknown, fields: [{field: organisationId, code: unknown}]}
            password_weak:
              value: {type: 'urn:yike:problem:password_weak', title: The password is easily guessed, status: 422, code: password_weak, fields: [{field: password, code: common}]}
    ContactKnown:
      description: An account already exists for this phone number or email address (`contact_known`). Returned only after the contact is verified.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:contact_known', title: An account already exists for this contact, status: 409, code: contact_known}
    ContactTaken:
      description: The phone number or email address belongs to another resident (`contact_taken`). Returned only after the contact is verified.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:contact_taken', title: The contact belongs to another resident, status: 409, code: contact_taken}
    OperatorUnknown:
      description: '`operator_unknown`: no enabled operator has this name, or the request has no name and the city does not have exactly one operator. `detail` lists the operators.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:operator_unknown', title: The request names no operator, status: 422, code: operator_unknown}

    StaffEmailTaken:
      description: Another enabled member of staff has the address (`contact_taken`). Returned only after the address is verified.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:contact_taken', title: The address belongs to another login, status: 409, code: contact_taken}

    ContactChangeRefused:
      description: '`code_wrong`; `code_ended` (expired, used, or too many attempts: request a new code); `current_password_wrong`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:code_wrong', title: The code is wrong, status: 422, code: code_wrong, fields: [{field: code, code: wrong}]}
    CodeRefused:
      description: '`code_wrong`; `code_ended` (expired, used, or too many attempts: request a new code); `code_required`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_wrong:
              value: {type: 'urn:yike:problem:code_wrong', title: The code is wrong, status: 422, code: code_wrong, fields: [{field: code, code: wrong}]}
            code_ended:
              value: {type: 'urn:yike:problem:code_ended', title: The verification code is no longer valid. Request a new one, status: 422, code: code_ended, fields: [{field: code, code: ended}]}
            code_required:
              value: {type: 'urn:yike:problem:code_required', title: "The resident's verification code is required", status: 422, code: code_required, fields: [{field: code, code: required}]}
    CodeOrPasswordRefused:
      description: '`code_wrong`; `code_ended` (expired, used, or too many attempts: request a new code); `password_weak`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_wrong:
              value: {type: 'urn:yike:problem:code_wrong', title: The code is wrong, status: 422, code: code_wrong, fields: [{field: code, code: wrong}]}
            code_ended:
              value: {type: 'urn:yike:problem:code_ended', title: The verification code is no longer valid. Request a new one, status: 422, code: code_ended, fields: [{field: code, code: ended}]}
            password_weak:
              value: {type: 'urn:yike:problem:password_weak', title: The password is easily guessed, status: 422, code: password_weak, fields: [{field: password, code: common}]}
    HolderUnknown:
      description: '`holder_unknown` (the holder is not the caller, or the caller acts for several holders and specified none), `idempotency_key_reused`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:holder_unknown', title: The holder must be one of the caller's identities, status: 422, code: holder_unknown, fields: [{field: holder, code: unknown}]}
    MandateEnded:
      description: The mandate was ended, or the resident did not consent in time (`mandate_ended`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:mandate_ended', title: The mandate has ended, status: 409, code: mandate_ended}
    PasswordRefused:
      description: >-
        The current password is missing or wrong, or there were too many attempts (`current_password_wrong`); the new password is easy to guess
        (`password_weak`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:current_password_wrong', title: The current password is wrong, status: 422, code: current_password_wrong, fields: [{field: currentPassword, code: wrong}]}
    MembershipConflict:
      description: >-
        `membership_exists`, `client_is_configured` (roles of that client are set in the configuration), `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            membership_exists:
              value: {type: 'urn:yike:problem:membership_exists', title: The role is already assigned, status: 409, code: membership_exists}
            client_is_configured:
              value: {type: 'urn:yike:problem:client_is_configured', title: The client comes from the configuration, status: 409, code: client_is_configured}
    MembershipRefused:
      description: >-
        `subject_unknown` (the client or user does not exist or is not the caller's), `organisation_unknown`, `roles_with_redirect`, `too_many_parties` (a
        token must fit into the request headers), `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            subject_unknown:
              value: {type: 'urn:yike:problem:subject_unknown', title: There is no such client or user, status: 422, code: subject_unknown, fields: [{field: subjectId, code: unknown}]}
            organisation_unknown:
              value: {type: 'urn:yike:problem:organisation_unknown', title: There is no such organisation, status: 422, code: organisation_unknown, fields: [{field: party, code: unknown}]}
            too_many_parties:
              value: {type: 'urn:yike:problem:too_many_parties', title: A client or user can act for at most 120 parties, status: 422, code: too_many_parties, fields: [{field: party, code: too_many}]}
            roles_with_redirect:
              value: {type: 'urn:yike:problem:roles_with_redirect', title: A client that logs users in has no roles of its own, status: 422, code: roles_with_redirect, fields: [{field: subjectId, code: not_allowed}]}
  schemas:
    Contact:
      type: object
      additionalProperties: false
      description: Either a phone number or an email address.
      properties:
        phone: {type: string, maxLength: 40, description: 'In E.164, or as typed. Without a country code, it is read as a number in the country of the city. A number that cannot exist is rejected with 400.'}
        email: {type: string, maxLength: 254, pattern: '^[^@\s\x00-\x1F\x7F]+@[^@\s\x00-\x1F\x7F]+$', description: 'Email address. Full-width characters and an internationalised domain are converted to ASCII. No message is sent to an address with other characters outside ASCII.'}
    Language:
      type: string
      enum: [zh, en, pt]
      description: "The language of the message. Default: the city's first language, which is `zh` unless configured."
    Code:
      type: string
      maxLength: 6
      description: The six-digit verification code that was sent by SMS or email.
      pattern: '^[0-9]{6}$'
    NewCode:
      type: object
      additionalProperties: false
      required: [purpose, contact]
      properties:
        purpose: {type: string, enum: [sign_up, password, contact], description: '`sign_up`: the code is for creating an account. `password`: it is for resetting a password. `contact`: it verifies the new contact for `changeResidentContact`.'}
        contact: {$ref: '#/components/schemas/Contact'}
        language: {$ref: '#/components/schemas/Language'}
    SentCode:
      type: object
      required: [codeId, expiresAt]
      properties:
        codeId: {type: string, format: uuid, description: The id of the verification code. Submit it together with the code.}
        expiresAt: {type: string, format: date-time, description: When the code expires.}
    NewSignUp:
      type: object
      additionalProperties: false
      required: [codeId, code]
      properties:
        codeId: {type: string, format: uuid, description: 'The id of the verification code, returned when the code was requested.'}
        code: {$ref: '#/components/schemas/Code', description: The six-digit verification code that was sent by SMS or email.}
        password: {type: string, minLength: 12, maxLength: 64, format: password, description: 'The password of the new user. Default: none; the user logs in with verification codes, and can set a password with `resetPassword`.'}
        displayName: {type: string, minLength: 1, maxLength: 100, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: The name shown for the user.}
        acceptedLegalVersion: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: 'The version of the terms and the privacy notice that the person accepted, from `getLegalDocuments`. A version that was never published gets 400. Default: no acceptance is recorded.'}
    SignUp:
      type: object
      required: [userId, residentId]
      properties:
        userId: {type: string, format: uuid, description: The id of the new user.}
        residentId: {type: string, format: uuid, description: The id of the resident.}
    PasswordReset:
      type: object
      additionalProperties: false
      required: [codeId, code, password]
      properties:
        codeId: {type: string, format: uuid, description: 'The id of the verification code, returned when the code was requested.'}
        code: {$ref: '#/components/schemas/Code', description: The six-digit verification code that was sent by SMS or email.}
        password: {type: string, minLength: 12, maxLength: 64, format: password, description: The new password.}
    ResidentContactChange:
      type: object
      additionalProperties: false
      required: [codeId, code]
      properties:
        codeId: {type: string, format: uuid, description: 'The id of the verification code, returned when the code was requested.'}
        code: {$ref: '#/components/schemas/Code', description: The six-digit verification code that was sent to the new contact.}
        currentPassword: {type: string, minLength: 1, maxLength: 64, format: password, description: The current password. Required when residents change their own contact.}
    FoundResident:
      type: object
      required: [residentId]
      properties:
        residentId: {type: string, format: uuid, description: The id of the resident.}
        userId: {type: string, format: uuid, description: The user who logs in with the contact. Absent if the resident has no login.}
        displayName: {type: string, description: The name shown for that user. Absent if there is none.}
    DeskVerificationRequest:
      type: object
      additionalProperties: false
      required: [phone]
      properties:
        phone: {type: string, maxLength: 40, description: "The resident's phone number, in E.164 or as typed. It only prevents a second voucher on another account: it gets no messages and cannot log in. Send an empty string for a resident without a phone."}
    ResidentProfile:
      type: object
      required: [residentId, maskedContacts]
      properties:
        residentId: {type: string, format: uuid, description: The id of the resident.}
        userId: {type: string, format: uuid, description: The user who logs in as the resident. Absent if the resident has no login.}
        displayName: {type: string, description: The name shown for that user. Absent if there is none.}
        maskedContacts: {type: array, items: {type: string}, description: 'The last four digits of each phone number, and the first letter and domain of each email address.'}
        deskVerifiedAt: {type: string, format: date-time, description: When staff verified the resident in person. Absent if they have not.}
    ResidentLookup:
      type: object
      required: [residentId, reader, kind, readAt]
      properties:
        residentId: {type: string, format: uuid, description: The resident who was looked up.}
        reader: {type: string, description: The id of the operator's user or client.}
        kind: {type: string, description: '`phone` or `email` for a search by that contact, `record` for a read of the profile, `verification` and `withdrawal` for a desk verification. More values may be added.', example: phone}
        readAt: {type: string, format: date-time, description: The time of the lookup.}
    ResidentLookupPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ResidentLookup'}, description: The entries on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    ResidentPhones:
      type: object
      additionalProperties: false
      required: [phones]
      properties:
        phones: {type: array, minItems: 1, maxItems: 1000, items: {type: string, maxLength: 20, pattern: '^\+[0-9]+$'}, description: Phone numbers in E.164.}
    ResidentMatches:
      type: object
      required: [residentIds]
      properties:
        residentIds: {type: object, additionalProperties: {type: string, format: uuid}, description: Resident ids by phone number.}
    NewResident:
      type: object
      additionalProperties: false
      properties:
        organisationId: {type: string, format: uuid, description: The platform. Required only if the caller acts for several platforms.}
        contact: {$ref: '#/components/schemas/Contact'}
    Resident:
      type: object
      required: [residentId, party, organisationId, createdAt]
      properties:
        residentId: {type: string, format: uuid, description: The id of the resident.}
        party: {$ref: '#/components/schemas/Party'}
        organisationId: {type: string, format: uuid, description: The platform that registered the resident.}
        createdAt: {type: string, format: date-time, description: When the resident was registered.}
    Holder:
      type: string
      description: '`platform:ID`, or `agent:SUBJECT` with the `sub` of the agent''s tokens.'
      maxLength: 80
      pattern: '^(platform|agent):[A-Za-z0-9_-]{1,64}$'
    NewMandate:
      type: object
      additionalProperties: false
      properties:
        holder: {$ref: '#/components/schemas/Holder'}
        residentId: {type: string, format: uuid, description: The resident. Cannot be combined with `contact`.}
        residentName: {type: string, minLength: 1, maxLength: 60, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: "The holder's own name for the resident. If the holder already has an open mandate from the resident, it replaces the name there."}
        contact: {$ref: '#/components/schemas/Contact'}
        language: {$ref: '#/components/schemas/Language'}
    MandateConfirmation:
      type: object
      additionalProperties: false
      properties:
        code: {$ref: '#/components/schemas/Code', description: The six-digit verification code that the resident received. Required when the holder confirms.}
    Mandate:
      type: object
      required: [mandateId, holder, kind, state, askedAt]
      properties:
        mandateId: {type: string, format: uuid, description: The id of the mandate.}
        holder: {$ref: '#/components/schemas/Holder'}
        holderName: {type: string, description: "The holder's name, for display to the resident."}
        residentName: {type: string, description: "The holder's own name for the resident. Shown only to the holder, and deleted when the mandate ends."}
        residentId: {type: string, format: uuid, description: 'The resident. Hidden from a holder who requested the mandate by contact, until the resident consents.'}
        kind:
          type: string
          enum: [own, agreed]
          description: '`own`: the platform registered the resident itself.'
        state:
          type: string
          enum: [asked, given, ended]
          description: The holder can act for the resident only in state `given`.
        askedAt: {type: string, format: date-time, description: When the mandate was requested.}
        givenAt: {type: string, format: date-time, description: When the resident consented. Absent until then.}
        endedAt: {type: string, format: date-time, description: When the mandate ended. Absent until then.}
    MandatePage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The mandates on this page.
          items: {$ref: '#/components/schemas/Mandate'}
        nextCursor: {type: string, description: Absent on the last page.}
    EndedTokens:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The token revocations.
          items: {$ref: '#/components/schemas/EndedToken'}
    EndedToken:
      type: object
      required: [subject, endedAt]
      properties:
        subject: {type: string, description: 'The `sub` of the revoked tokens, or the `sid` of the session that issued them.'}
        endedAt: {type: string, format: date-time, description: When the tokens were revoked. Tokens issued earlier are no longer valid.}
    OrganisationKind:
      type: string
      description: 'The kind of organisation: an ordering platform, a chain of stores, or a fleet of couriers.'
      enum: [platform, chain, fleet]
    Role:
      type: string
      description: 'A role, which determines the operations that its holder may call. The party of a `worker` is a home service, as `resource:ID`.'
      enum: [platform, chain, store, fleet, courier, resident, keeper, worker, crew, plant, agent, device, operator, service]
    SubjectKind:
      type: string
      description: Whether the subject is an API client or a user.
      enum: [client, user]
    Party:
      type: string
      description: '`kind:id`, for example the store that a POS system belongs to.'
      maxLength: 80
      pattern: '^[a-z][a-z_]{1,31}:[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$'
    RedirectUri:
      type: string
      minLength: 8
      maxLength: 500
    NewOrganisation:
      type: object
      additionalProperties: false
      required: [kind, name]
      properties:
        kind: {$ref: '#/components/schemas/OrganisationKind'}
        name: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: The name of the organisation.}
        secondName: {type: string, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*$', description: The name in a second language.}
        platformAndChain: {type: boolean, description: 'Whether a platform is also a chain, or a chain also a platform. It then has the parties `platform:id` and `chain:id`, and its owner can give one client both roles. Not allowed for a fleet. Default: false.'}
    OrganisationEdit:
      type: object
      additionalProperties: false
      required: [name, parties]
      properties:
        name: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: The name of the organisation.}
        secondName: {type: string, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*$', description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        parties:
          type: array
          description: The parties that the organisation may assign in addition to its own. Replaces the current list. Its clients and users lose their roles for a removed party.
          maxItems: 1000
          items: {$ref: '#/components/schemas/Party'}
        platformAndChain: {type: boolean, description: 'Whether a platform is also a chain, or a chain also a platform. Turning it off ends all memberships for the second party. Not allowed for a fleet. Default: unchanged.'}
        retired: {type: boolean, description: 'Whether the organisation is retired. Default: unchanged. Reversing a retirement restores the logins, memberships and branches, but not the webhook endpoints.'}
    Organisation:
      type: object
      required: [id, kind, name, party, parties, createdAt]
      properties:
        id: {type: string, format: uuid, description: The id of the organisation.}
        kind: {$ref: '#/components/schemas/OrganisationKind'}
        name: {type: string, description: The name of the organisation.}
        secondName: {type: string, description: The name in a second language.}
        platformAndChain: {type: boolean, description: 'True if the organisation has both parties, `platform:id` and `chain:id`, whatever its `kind`. Otherwise absent.'}
        party: {$ref: '#/components/schemas/Party'}
        parties:
          type: array
          description: The parties that the organisation may assign in addition to its own.
          items: {$ref: '#/components/schemas/Party'}
        createdAt: {type: string, format: date-time, description: When the organisation was created.}
        retiredAt: {type: string, format: date-time, description: When the organisation was retired. }
    OrganisationPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The organisations on this page.
          items: {$ref: '#/components/schemas/Organisation'}
        nextCursor: {type: string, description: Absent on the last page.}
    NewClient:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: The name of the client.}
        organisationId:
          type: string
          format: uuid
          description: "The owning organisation. Default: the organisation among `parties`, or the caller's own."
        roles:
          type: array
          description: Each role is assigned for each of `parties`.
          maxItems: 8
          items: {$ref: '#/components/schemas/Role'}
        parties:
          type: array
          maxItems: 100
          description: The parties that the client acts for.
          items: {$ref: '#/components/schemas/Party'}
        public: {type: boolean, default: false, description: 'Whether the client is unable to keep a secret, such as a web or mobile app. Default: false.'}
        redirectUris:
          type: array
          maxItems: 10
          description: Allowed values of `redirect_uri` in the authorization code flow.
          items: {$ref: '#/components/schemas/RedirectUri'}
        postLogoutRedirectUris:
          type: array
          description: Allowed values of `post_logout_redirect_uri` at `/connect/logout`, where users are redirected after logout.
          maxItems: 10
          items: {$ref: '#/components/schemas/RedirectUri'}
    ClientEdit:
      type: object
      additionalProperties: false
      required: [name, disabled]
      properties:
        name: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: The name of the client.}
        disabled: {type: boolean, description: Whether the client is disabled and cannot get tokens.}
        redirectUris:
          type: array
          maxItems: 10
          description: Allowed values of `redirect_uri` in the authorization code flow.
          items: {$ref: '#/components/schemas/RedirectUri'}
        postLogoutRedirectUris:
          type: array
          description: Allowed values of `post_logout_redirect_uri` at `/connect/logout`, where users are redirected after logout.
          maxItems: 10
          items: {$ref: '#/components/schemas/RedirectUri'}
    Client:
      type: object
      required: [clientId, name, public, disabled, roles, parties, redirectUris, createdAt]
      properties:
        clientId: {type: string, description: 'The id of the client, used as the OAuth 2.0 `client_id`.'}
        name: {type: string, description: The name of the client.}
        public: {type: boolean, description: 'Whether the client has no secret, such as a web or mobile app.'}
        disabled: {type: boolean, description: Whether the client is disabled and cannot get tokens.}
        organisationId: {type: string, format: uuid, description: 'The owning organisation, if any.'}
        roles:
          type: array
          description: The roles in the client's tokens.
          items: {$ref: '#/components/schemas/Role'}
        parties:
          type: array
          description: The parties that the client acts for.
          items: {$ref: '#/components/schemas/Party'}
        redirectUris:
          type: array
          description: Allowed values of `redirect_uri` in the authorization code flow.
          items: {type: string}
        postLogoutRedirectUris:
          type: array
          description: Allowed values of `post_logout_redirect_uri` at `/connect/logout`.
          items: {type: string}
        createdAt: {type: string, format: date-time, description: When the client was created.}
    ClientWithSecret:
      type: object
      required: [clientId, name, public, disabled, roles, parties, redirectUris, createdAt]
      properties:
        clientId: {type: string, description: 'The id of the client, used as the OAuth 2.0 `client_id`.'}
        clientSecret: {type: string, description: Absent for a public client.}
        name: {type: string, description: The name of the client.}
        public: {type: boolean, description: 'Whether the client has no secret, such as a web or mobile app.'}
        disabled: {type: boolean, description: Whether the client is disabled and cannot get tokens.}
        organisationId: {type: string, format: uuid, description: 'The owning organisation, if any.'}
        roles:
          type: array
          description: The roles in the client's tokens.
          items: {$ref: '#/components/schemas/Role'}
        parties:
          type: array
          description: The parties that the client acts for.
          items: {$ref: '#/components/schemas/Party'}
        redirectUris:
          type: array
          description: Allowed values of `redirect_uri` in the authorization code flow.
          items: {type: string}
        postLogoutRedirectUris:
          type: array
          description: Allowed values of `post_logout_redirect_uri` at `/connect/logout`.
          items: {type: string}
        createdAt: {type: string, format: date-time, description: When the client was created.}
    ClientSecret:
      type: object
      required: [clientId, clientSecret]
      properties:
        clientId: {type: string, description: 'The id of the client, used as the OAuth 2.0 `client_id`.'}
        clientSecret: {type: string, description: The new client secret. It cannot be read again.}
    ClientPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The clients on this page.
          items: {$ref: '#/components/schemas/Client'}
        nextCursor: {type: string, description: Absent on the last page.}
    NewUser:
      type: object
      additionalProperties: false
      required: [username, password]
      properties:
        username:
          type: string
          minLength: 3
          maxLength: 64
          pattern: '^[A-Za-z0-9][A-Za-z0-9._@+-]*$'
          description: Case-insensitive.
        password: {type: string, minLength: 12, maxLength: 64, format: password, description: The password of the new user.}
        displayName: {type: string, minLength: 1, maxLength: 100, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: The name shown for the user.}
        organisationId:
          type: string
          format: uuid
          description: "The owning organisation. Default: the caller's own, or none if the caller is an operator."
    UserEdit:
      type: object
      additionalProperties: false
      required: [disabled]
      properties:
        username:
          type: string
          minLength: 3
          maxLength: 64
          pattern: '^[A-Za-z0-9][A-Za-z0-9._@+-]*$'
          description: Case-insensitive.
        displayName: {type: string, minLength: 1, maxLength: 100, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: The name shown for the user.}
        disabled: {type: boolean, description: Whether the user is disabled and cannot log in.}
    NewPassword:
      type: object
      additionalProperties: false
      required: [password]
      properties:
        password: {type: string, minLength: 12, maxLength: 64, format: password, description: The new password.}
        currentPassword: {type: string, minLength: 1, maxLength: 64, format: password, description: The current password. Required when users change their own password.}
    User:
      type: object
      required: [id, username, disabled, createdAt]
      properties:
        id: {type: string, format: uuid, description: 'The id of the user, which is the `sub` of their tokens.'}
        username: {type: string, description: The login name. Case-insensitive.}
        displayName: {type: string, description: The name shown for the user.}
        phone: {type: string, description: 'The verified phone number in E.164. Returned only to the user themselves.'}
        email: {type: string, description: 'The verified email address. Returned only to the user themselves.'}
        maskedContact: {type: string, description: 'The last four digits of the phone number, or else the first letter and the domain of the email address. Returned only when an operator reads or lists users.'}
        roles:
          type: array
          description: The user's roles. Returned only when an operator reads or lists users.
          items: {$ref: '#/components/schemas/Role'}
        hasPassword: {type: boolean, description: 'False if the user logs in with verification codes only. Returned only to the user themselves.'}
        language: {type: string, description: 'The language of messages to the user, in ISO 639-1. Returned only to the user themselves.'}
        disabled: {type: boolean, description: Whether the user is disabled and cannot log in.}
        organisationId: {type: string, format: uuid, description: 'The owning organisation, if any.'}
        createdAt: {type: string, format: date-time, description: When the user was created.}
    UserPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The users on this page.
          items: {$ref: '#/components/schemas/User'}
        nextCursor: {type: string, description: Absent on the last page.}
    NewMembership:
      type: object
      additionalProperties: false
      required: [subjectKind, subjectId, role]
      properties:
        subjectKind: {$ref: '#/components/schemas/SubjectKind'}
        subjectId: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9_-]+$', description: The id of the client or user.}
        role: {$ref: '#/components/schemas/Role'}
        party: {$ref: '#/components/schemas/Party'}
    Membership:
      type: object
      required: [id, subjectKind, subjectId, role, createdAt]
      properties:
        id: {type: string, format: uuid, description: The id of the membership.}
        subjectKind: {$ref: '#/components/schemas/SubjectKind'}
        subjectId: {type: string, description: The id of the client or user.}
        role: {$ref: '#/components/schemas/Role'}
        party: {$ref: '#/components/schemas/Party'}
        createdAt: {type: string, format: date-time, description: When the membership was created.}
    MembershipPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The memberships on this page.
          items: {$ref: '#/components/schemas/Membership'}
        nextCursor: {type: string, description: Absent on the last page.}
    NewInvitation:
      type: object
      additionalProperties: false
      required: [role]
      description: With the role `resident` and no party, the person becomes a new resident.
      properties:
        role: {$ref: '#/components/schemas/Role'}
        party: {$ref: '#/components/schemas/Party'}
        label: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: 'Shown on the invitation page, such as the name of the store.'}
        firstOperator: {type: boolean, default: false, description: 'With the role `operator`: fail with `operator_exists` if an enabled user is an operator. Default: false.'}
    Invitation:
      type: object
      required: [invitationId, role, state, createdAt, expiresAt]
      properties:
        invitationId: {type: string, format: uuid, description: The id of the invitation.}
        role: {$ref: '#/components/schemas/Role'}
        party: {$ref: '#/components/schemas/Party'}
        label: {type: string, description: 'Shown on the invitation page, such as the name of the store.'}
        state: {$ref: '#/components/schemas/InvitationState'}
        link: {type: string, description: A secret. Returned only when the invitation is created.}
        acceptedBy: {type: string, format: uuid, description: The user who accepted it.}
        createdAt: {type: string, format: date-time, description: When the invitation was created.}
        expiresAt: {type: string, format: date-time, description: When the invitation expires.}
    InvitationState:
      type: string
      description: The state of the invitation. Only an `open` invitation can be accepted.
      enum: [open, accepted, revoked, expired]
    InvitationPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The invitations on this page.
          items: {$ref: '#/components/schemas/Invitation'}
        nextCursor: {type: string, description: Absent on the last page.}
    JoinApplicationKind:
      type: string
      description: Whether the applicant wants to join as a store or as a courier.
      enum: [store, courier]
    JoinApplicationState:
      type: string
      enum: [pending, confirming, confirmed, refused]
      description: '`confirming`: an operator has confirmed it, and the store or courier is being registered.'
    NewJoinApplication:
      type: object
      additionalProperties: false
      required: [kind, name, phone]
      properties:
        kind: {$ref: '#/components/schemas/JoinApplicationKind'}
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: The name of the store or the courier.}
        phone: {type: string, minLength: 1, maxLength: 40, description: 'As typed. Without a country code, it is read as a number in the country of the city.'}
        address: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: Required for a store; ignored for a courier.}
        note: {type: string, minLength: 1, maxLength: 500, pattern: '^[^\x00]*[^\s\x00][^\x00]*$', description: A message to the operator.}
    JoinApplication:
      type: object
      required: [applicationId, applicantId, kind, name, phone, state, createdAt]
      properties:
        applicationId: {type: string, format: uuid, description: The id of the application.}
        applicantId: {type: string, format: uuid, description: The user who applied.}
        kind: {$ref: '#/components/schemas/JoinApplicationKind'}
        name: {type: string, description: The name of the store or the courier.}
        phone: {type: string, description: Phone number in E.164 format.}
        address: {type: string, description: The street address. Only for a store.}
        note: {type: string, description: The applicant's message to the operator.}
        state: {$ref: '#/components/schemas/JoinApplicationState'}
        reason: {type: string, description: Why it was refused.}
        party: {$ref: '#/components/schemas/Party'}
        createdAt: {type: string, format: date-time, description: When the application was submitted.}
        decidedAt: {type: string, format: date-time, description: When an operator decided on the application. Absent while it is pending.}
    JoinApplicationConfirmation:
      type: object
      additionalProperties: false
      description: '`point` is the location of the store. It is required for a pending store application and ignored otherwise.'
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
    JoinApplicationRefusal:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 500, pattern: '^[^\x00]*[^\s\x00][^\x00]*$', description: Why the application is refused. Shown to the applicant.}
    JoinApplicationPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The applications on this page.
          items: {$ref: '#/components/schemas/JoinApplication'}
        nextCursor: {type: string, description: Absent on the last page.}
    MessageChannels:
      type: object
      required: [email, sms]
      properties:
        email: {type: boolean, description: An SMTP server or the HTTP sender is configured.}
        sms: {type: boolean, description: 'The HTTP sender is configured, or Alibaba Cloud SMS with a template for codes.'}
        wechat: {type: boolean, description: 'A WeChat service account is configured, so users can link WeChat. Default: false.'}
        undeliveredCodes: {type: array, items: {$ref: '#/components/schemas/UndeliveredCodes'}, description: "Only for operators: the ten most frequent errors with which carriers failed the last day's verification codes from Alibaba Cloud. Absent if there are none."}
    UndeliveredCodes:
      type: object
      required: [error, count]
      properties:
        error: {type: string, description: "The carrier's error code, such as `PORT_NOT_REGISTERED`."}
        count: {type: integer, format: int32, description: The number of verification codes that failed with it.}
    MessageLanguageChoice:
      type: object
      additionalProperties: false
      required: [language]
      properties:
        language: {$ref: '#/components/schemas/Language'}
    WechatLink:
      type: object
      required: [available]
      properties:
        available: {type: boolean, description: Whether a WeChat service account is configured.}
        openid: {type: string, description: The user's id at that service account. Absent if the user has not linked WeChat.}
    WechatLinkStart:
      type: object
      required: [url]
      properties:
        url: {type: string, description: WeChat's authorization page.}
    WechatLinkCompletion:
      type: object
      additionalProperties: false
      required: [code, state]
      properties:
        code: {type: string, minLength: 1, maxLength: 512, pattern: '^[!-~]+$', description: The query parameter `code` of WeChat's redirect.}
        state: {type: string, minLength: 1, maxLength: 128, pattern: '^[A-Za-z0-9]+$', description: The query parameter `state` of WeChat's redirect.}
    MiniProgramCode:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 1, maxLength: 512, pattern: '^[!-~]+$', description: 'The code of `wx.login`. It works once, within five minutes.'}
    MiniProgramPayer:
      type: object
      required: [openid]
      properties:
        openid: {type: string, description: The WeChat user's id at the city's mini program.}
    NewPasswordLink:
      type: object
      additionalProperties: false
      properties:
        username: {type: string, minLength: 1, maxLength: 254, pattern: '^[^\x00-\x1F\x7F]*$', description: 'The user name of the operator. Default: the only operator.'}

    PasswordLink:
      type: object
      required: [username, link, expiresAt]
      properties:
        username: {type: string, description: The user name of the operator.}
        link: {type: string, description: 'The secret link. Anyone who has it can take over the login.'}
        expiresAt: {type: string, format: date-time, description: When the link stops working.}

    StaffEmail:
      type: object
      required: [available]
      properties:
        available: {type: boolean, description: Whether the city can send verification codes by email.}
        address: {type: string, description: The verified address. Absent if the user has none.}

    StaffEmailChange:
      type: object
      additionalProperties: false
      required: [codeId, code, currentPassword]
      properties:
        codeId: {type: string, format: uuid, description: 'The id of the verification code, returned when the code was requested.'}
        code: {$ref: '#/components/schemas/Code', description: The six-digit verification code that was sent to the address.}
        currentPassword: {type: string, minLength: 1, maxLength: 64, format: password, description: The user's current password.}

    PartyReach:
      type: object
      required: [people]
      properties:
        people:
          type: array
          description: One entry for each person.
          items: {$ref: '#/components/schemas/ReachablePerson'}
        letterhead: {$ref: '#/components/schemas/Letterhead'}
        deskIdentity: {type: string, description: 'Only for a resident whom staff have verified in person: the phone number that they recorded, in E.164, or else the party. Send no messages to it.'}
        loginsRemoved: {type: boolean, description: 'True for a store that had users or clients, and has none left. Absent otherwise.'}
        languagesVersion: {type: integer, format: int32, description: 'The `version` of `GET /v1/language-files`. Absent until the first upload.'}
    ReachablePerson:
      type: object
      required: [language]
      properties:
        userId: {type: string, description: 'The `sub` of the person''s tokens. Absent for a resident without a login.'}
        language: {type: string, description: 'The language for messages, in ISO 639-1. It is the city''s default until the person logs in or sets one.'}
        phone: {type: string, description: 'The verified phone number in E.164. Absent if there is none, and for every party other than a resident.'}
        email: {type: string, description: 'The verified email address of a resident, or the one that a member of staff has set. Absent if there is none.'}
        openid: {type: string, description: The WeChat openid. Absent if the person has not linked WeChat.}
        legalVersion: {type: integer, format: int32, description: 'For a resident party, the latest version of the terms that the person accepted, or else the current one. Absent if none is published.'}
        roles:
          type: array
          description: In `listRoleReach`, those of the requested roles that the person has.
          items: {type: string}
        parties:
          type: array
          description: In `listRoleReach`, the parties for which the person has those roles.
          items: {type: string}
        resident: {type: string, description: "In `listRoleReach`, the person's party as a resident, if they are one."}
        loggedOutAt: {type: string, format: date-time, description: 'When the person was last logged out on all devices, for example by a new password. A device that subscribed earlier must get no message. Absent if this never happened.'}
    NewTestMessage:
      type: object
      additionalProperties: false
      required: [contact]
      properties:
        contact: {$ref: '#/components/schemas/Contact'}
        language: {$ref: '#/components/schemas/Language'}
    Branding:
      type: object
      required: [version, welcome]
      properties:
        version: {type: integer, format: int32, description: 'The number of changes so far, without those of the logo.'}
        name: {type: string, description: "The name of the service, which replaces Yike's own. Default: none."}
        colour: {type: string, description: 'The main colour, as `#rrggbb`. The web apps lighten or darken it to keep text readable. Default: pine green.'}
        welcome:
          type: array
          description: The welcome text of the residents' home, once for each language. Readers of other languages get the first.
          items: {$ref: '#/components/schemas/WelcomeText'}
        legalName: {type: string, description: The registered name of the organisation that operates the city.}
        contact: {type: string, description: 'How to reach that organisation, such as its postal and email address.'}
        filingNumber: {type: string, description: 'The ICP filing number in China; elsewhere, a company or registration number.'}
        filingUrl: {type: string, description: 'The register to which the filing number must link. Present only in China.'}
        policeFilingNumber: {type: string, description: 'The public security filing number (公安备案号) in China.'}
        policeFilingUrl: {type: string, description: 'The entry in the police register to which that number must link.'}
        logoId: {type: string, description: Changes with the logo. Absent if the city has no logo.}
        legalVersion: {type: integer, format: int32, description: The current version of the terms and the privacy notice. Absent if none is published.}
        languagesVersion: {type: integer, format: int32, description: 'The `version` of `GET /v1/language-files`. Absent until the first upload.'}
        furtherLegalDocuments:
          type: array
          description: 'Which of `imprint`, `withdrawal` and `accessibility` the current version has. Absent if it has none.'
          items: {type: string}
    BrandingEdit:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, maxLength: 40, pattern: '^[^\x00-\x1F\x7F]*$', description: "The name of the service, which replaces Yike's own. Default: none."}
        colour: {type: string, maxLength: 7, pattern: '^#[0-9a-fA-F]{6}$', description: 'The main colour, as `#rrggbb`. The web apps lighten or darken it to keep text readable. Default: pine green.'}
        welcome:
          type: array
          maxItems: 20
          description: The welcome text of the residents' home, once for each language. Readers of other languages get the first.
          items: {$ref: '#/components/schemas/WelcomeText'}
        legalName: {type: string, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*$', description: The registered name of the organisation that operates the city.}
        contact: {type: string, maxLength: 300, pattern: '^[^\x00-\x1F\x7F]*$', description: 'How to reach that organisation, such as its postal and email address.'}
        filingNumber: {type: string, maxLength: 60, pattern: '^[^\x00-\x1F\x7F]*$', description: 'The ICP filing number in China; elsewhere, a company or registration number.'}
        policeFilingNumber: {type: string, maxLength: 60, pattern: '^([^0-9\x00-\x1F\x7F]*[0-9]{6,20}[^\x00-\x1F\x7F]*)?$', description: 'The public security filing number in China, such as `京公网安备11010802000001号`. Omit it to keep the current value; send an empty string to remove it.'}
    WelcomeText:
      type: object
      additionalProperties: false
      required: [language, text]
      properties:
        language: {type: string, maxLength: 2, pattern: '^[a-z]{2}$', description: The ISO 639-1 code of the language.}
        text: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*$', description: One or two sentences of plain text.}
    BrandLogo:
      type: object
      additionalProperties: false
      required: [mark, appIcon]
      properties:
        mark: {type: string, minLength: 1, maxLength: 140000, pattern: '^[A-Za-z0-9+/=]+$', description: 'The image for headers, browser tabs and emails: a square PNG of at most 192 pixels, in Base64.'}
        appIcon: {type: string, minLength: 1, maxLength: 1400000, pattern: '^[A-Za-z0-9+/=]+$', description: 'The icon of the installed apps: a square PNG of at most 512 pixels, in Base64. Devices may crop it to a circle of 80 % of its width.'}
    UploadedLanguages:
      type: object
      required: [version, items]
      properties:
        version: {type: integer, format: int32, description: The number of changes so far.}
        items:
          type: array
          description: One entry for each language with uploaded texts.
          items: {$ref: '#/components/schemas/UploadedLanguage'}
    UploadedLanguage:
      type: object
      required: [language, texts]
      properties:
        language: {type: string, description: The ISO 639-1 code of the language.}
        texts:
          type: object
          description: The texts by their key.
          additionalProperties: {type: string}
    LanguageUpload:
      type: object
      required: [version, texts]
      properties:
        version: {type: integer, format: int32, description: 'The `version` of `GET /v1/language-files` that has these texts.'}
        texts: {type: integer, format: int32, description: 'The number of texts in the file, without the empty ones.'}
    LegalText:
      type: object
      additionalProperties: false
      required: [language, terms, privacy]
      properties:
        language: {type: string, maxLength: 2, pattern: '^[a-z]{2}$', description: The ISO 639-1 code of the language.}
        terms: {type: string, minLength: 1, maxLength: 50000, pattern: '^[^\x00-\x08\x0B\x0C\x0E-\x1F\x7F]*$', description: 'The terms, as plain text. A line that starts with `# ` is a heading, and one with `- ` a list item. URLs, email addresses and `[text](URL)` are links.'}
        privacy: {type: string, minLength: 1, maxLength: 50000, pattern: '^[^\x00-\x08\x0B\x0C\x0E-\x1F\x7F]*$', description: 'The privacy notice, in the same form as the terms.'}
        imprint: {type: string, maxLength: 50000, pattern: '^[^\x00-\x08\x0B\x0C\x0E-\x1F\x7F]*$', description: 'The legal notice (Impressum), in the same form. Omit it to keep the current value; send an empty string to remove it.'}
        withdrawal: {type: string, maxLength: 50000, pattern: '^[^\x00-\x08\x0B\x0C\x0E-\x1F\x7F]*$', description: 'The instructions on the right of withdrawal, in the same form. Omit it to keep the current value; send an empty string to remove it.'}
        accessibility: {type: string, maxLength: 50000, pattern: '^[^\x00-\x08\x0B\x0C\x0E-\x1F\x7F]*$', description: 'The accessibility statement, in the same form. Omit it to keep the current value; send an empty string to remove it.'}
    LegalDocuments:
      type: object
      required: [version, publishedAt, texts]
      properties:
        version: {type: integer, format: int32, description: 'Counts the publications, from 1.'}
        publishedAt: {type: string, format: date-time, description: When this version was published.}
        texts:
          type: array
          description: The documents in each language. Readers of other languages get the first.
          items: {$ref: '#/components/schemas/LegalText'}
        privacyTopics:
          type: array
          description: The services and providers that the operator says the privacy notice covers. Absent if never stated.
          items: {type: string}
    LegalDocumentsEdit:
      type: object
      additionalProperties: false
      required: [texts]
      properties:
        texts:
          type: array
          minItems: 1
          maxItems: 20
          description: The documents, once for each language. Readers of other languages get the first.
          items: {$ref: '#/components/schemas/LegalText'}
        privacyTopics:
          type: array
          maxItems: 100
          description: >-
            The services and providers that the privacy notice covers, as keys that the console chooses and later compares with the city's
            settings. A change of only this list adds no version. Default, or if empty: unchanged.
          items: {type: string, minLength: 1, maxLength: 300, pattern: '^[^\x00-\x1F\x7F]*$'}
    LegalAcceptance:
      type: object
      additionalProperties: false
      required: [version]
      properties:
        version: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: The version that was shown to the user.}
    OperatorUsers:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The operators.
          items: {$ref: '#/components/schemas/OperatorUser'}
    OperatorUser:
      type: object
      required: [userId, name]
      properties:
        userId: {type: string, description: The id of the user.}
        name: {type: string, description: 'The display name, or else the user name.'}
    Letterhead:
      type: object
      description: The city's branding for emails.
      properties:
        name: {type: string, description: The name of the sender. Absent if the operator has set none.}
        colour: {type: string, description: 'The main colour, as `#rrggbb`. Absent if the operator has set none.'}
        logoUrl: {type: string, description: The public URL of the logo. Absent if there is none.}
        legalName: {type: string, description: "The operator's legal name. Absent if none is set."}
        footer: {type: string, description: "The operator's legal name, contact and filing number. Absent if none is set."}
    HelpContact:
      type: object
      properties:
        phone: {type: string, description: 'E.164, or a short number such as 12345. Absent if the city has none.'}
    HelpContactEdit:
      type: object
      additionalProperties: false
      properties:
        phone: {type: string, maxLength: 40, description: 'As typed, or a short number of 3 to 6 digits. An empty string or `null` removes the number.'}
    HelpContactChange:
      type: object
      required: [changedAt, changedBy]
      properties:
        changedAt: {type: string, format: date-time, description: When the number was changed.}
        changedBy: {type: string, description: The id of the user or client.}
        changedByName: {type: string, description: The current name of that user or client.}
        oldPhone: {type: string, description: The number before the change. Absent if there was none.}
        newPhone: {type: string, description: The number after the change. Absent if it was removed.}
    HelpContactChangePage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The changes on this page.
          items: {$ref: '#/components/schemas/HelpContactChange'}
        nextCursor: {type: string, description: Absent on the last page.}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
