operations:
  listDeadLetters:
    any: {operator: finds what could not be applied}
  replayDeadLetters:
    any: {operator: mends what could not be applied}
  getDeadLetter:
    any: {operator: finds out why it could not be applied}
  replayDeadLetter:
    any: {operator: mends what could not be applied}
  discardDeadLetter:
    any: {operator: gives up what cannot be mended}
