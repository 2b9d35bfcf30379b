module com.example {
    uses Runnable;

    provides Runnable with com.example.Cleanup;
}
