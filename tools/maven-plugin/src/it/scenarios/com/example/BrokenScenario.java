package com.example;

import dev.heddle.api.Scenario;

/** Cannot be defined. */
class BrokenScenario {
    Scenario broken() {
        throw new IllegalStateException("there is no water");
    }
}
