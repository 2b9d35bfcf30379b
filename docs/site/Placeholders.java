package com.example;

import dev.heddle.api.ActorScenario;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.http.ServiceRequest;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** The reader's own code, as far as the snippets of the documentation refer to it. It is only compiled. */
public interface Placeholders {
    ProcessScenario scenario = null;
    ActorScenario actors = null;

    interface App {
        static void main(String[] arguments) {}
    }

    interface Master {
        static void main(String[] arguments) {}
    }

    interface Worker {
        static void main(String[] arguments) {}
    }

    record Submit(long job) {}

    record Deposit(int amount, ActorRef<String> replyTo) {}

    interface Account {
        static Behavior<Deposit> create() {
            return null;
        }

        int balance();
    }

    interface Store {
        boolean isLeader();
    }

    interface Mailer {
        CompletionStage<String> send(String text);
    }

    class FakeMailer implements Mailer {
        @Override
        public CompletionStage<String> send(String text) {
            return null;
        }
    }

    interface Orders {
        static Props props(Mailer mailer) {
            return null;
        }
    }

    class FakePayments implements Function<ServiceRequest, HttpReply> {
        @Override
        public HttpReply apply(ServiceRequest call) {
            return null;
        }

        boolean hasDuplicates() {
            return false;
        }
    }

    interface Invoices {
        default List<String> all() {
            return List.of();
        }
    }

    class InvoiceList implements Invoices {}

    class Replica {
        public static Replica start(int number) {
            return new Replica();
        }

        public boolean isLeader() {
            return false;
        }
    }

    interface Billing {
        static void start(Invoices invoices) {}
    }
}
